# The programs that the modules start in a converged run of modules.yml, in order. No tool can save their time.
cd /srv/kplay-bench
getcap -v pinger
getfattr --absolute-names -n user.origin message
setfacl --test -m user:nobody:r message
getfacl --absolute-names --omit-header message
echo 'backup ALL=(nobody) NOPASSWD: /bin/true' | visudo -c -f -
git -C generated/git config --includes --local --get-all user.name
git -C generated/git config --includes --null --local --list
dpkg-divert --version
dpkg-divert --listpackage /usr/share/kplay-bench
dpkg-divert --truename /usr/share/kplay-bench
dpkg-divert --test --no-rename --local --divert /usr/share/kplay-bench.real --add /usr/share/kplay-bench
dpkg-divert --listpackage /usr/share/kplay-bench
dpkg-divert --truename /usr/share/kplay-bench
gio --version
gio mime x-scheme-handler/kplay
xdg-mime --version
xdg-mime query default x-scheme-handler/kplay
apache2ctl -M
systemctl --version
systemctl list-units --no-pager --type service,target,socket,mount,timer --all --plain --no-legend
systemctl show -p SubState,UnitFileState,LoadState,ExecMainPID,FragmentPath,ActiveState,MainPID,UnitFilePreset -- ssh.service
btrfs filesystem show -d
findmnt -t btrfs -nvP
ip netns list
blkid -c /dev/null -o value -s TYPE generated/disk
parted --version
parted -s -m generated/parts -- unit KiB print
parted --version
parted -s -m generated/parts -- unit KiB print
echo secret | systemd-creds encrypt --name=key - - | systemd-creds decrypt --name=key --newline=no - -
lsblk --list --noheadings --paths --output NAME,UUID --exclude 2
service cron status
atq
at -c 1
make -q
openssl version
ssh-keygen -l -f generated/id
ssh-keygen -P '' -y -f generated/id
ssh-keygen -P '' -y -f generated/id
ssh-keygen -l -f generated/id
ssh-keygen -L -f generated/id-cert.pub
:
