greeting: hello
password: none
# Without an image the release has no pods.
image: ''
isReady: true
optional: default
