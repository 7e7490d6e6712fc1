plugin: probed
