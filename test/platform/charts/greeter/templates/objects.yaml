{{- if eq .Values.greeting "rude" }}{{ fail (printf "no greeting for %s" .Values.password) }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  namespace:
  annotations:
data:
  greeting: {{ .Values.greeting | quote }}
  version: {{ .Chart.Version | quote }}
  url: {{ printf "postgres://app:%s@db" .Values.password | quote }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
stringData:
  password: {{ .Values.password | quote }}
  random: {{ randAlphaNum 16 | quote }}
{{- if .Values.image }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    matchLabels: { app: {{ .Release.Name }} }
  template:
    metadata:
      labels: { app: {{ .Release.Name }} }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: {{ .Values.image }}
          args: [serve-hostname, --port, '8080']
          readinessProbe:
            tcpSocket: { port: {{ ternary 8080 8081 .Values.isReady }} }
            periodSeconds: 1
{{- end }}
