{apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {number: '1'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: second}, data: {word: aGVsbG8=}}
