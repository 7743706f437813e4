apiVersion: v2
name: mallard
description: A Mallard bridge node or watcher
type: application
version: 0.6.0-SNAPSHOT
appVersion: 0.6.0-SNAPSHOT
# ReadWriteOncePod is stable from 1.29 on.
kubeVersion: ">=1.29.0-0"
