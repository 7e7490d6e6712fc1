# What node-problem-detector looks for in the kernel's messages. `permanent` sets a condition of the Node, `temporary` makes an Event.
plugin: kmsg
logPath: /dev/kmsg
lookback: 5m
source: kernel
conditions:
  - { type: ReadonlyFilesystem, reason: Writable, message: no file system has become read-only }
  - { type: KernelDeadlock, reason: NoDeadlock, message: the kernel holds no container engine up }
rules:
  - { type: permanent, condition: ReadonlyFilesystem, reason: FilesystemIsReadOnly, pattern: '.*(Remounting filesystem read-only|Shutting down filesystem).*' }
  - { type: permanent, condition: KernelDeadlock, reason: EngineHung, pattern: '.*task (dockerd|containerd):\d+ blocked for more than.*' }
  - { type: temporary, reason: TaskHung, pattern: '.*task .+ blocked for more than.*' }
  - { type: temporary, reason: OOMKilling, pattern: '.*Killed process \d+.*' }
  - { type: temporary, reason: IOError, pattern: '.*I/O error.*' }
  - { type: temporary, reason: KernelOops, pattern: 'BUG: .*' }
