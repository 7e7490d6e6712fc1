# The fields of Contour's kinds that most sites need, and their types: https://projectcontour.io/docs/1.33/config/api/
- names: { kind: HTTPProxy, plural: httpproxies, shortNames: [proxy] }
  columns:
    - { name: FQDN, type: string, jsonPath: .spec.virtualhost.fqdn }
    - { name: Status, type: string, jsonPath: .status.currentStatus }
  spec:
    ingressClassName: string
    virtualhost:
      fqdn: string
      tls: { secretName: string, minimumProtocolVersion: string, passthrough: boolean }
    routes:
      - conditions: &conditions
          - { prefix: string, exact: string, regex: string, header: { name: string, exact: string, contains: string, present: boolean } }
        services: &services
          - { name: string, port: integer, weight: integer, protocol: string, mirror: boolean }
        directResponsePolicy: { statusCode: integer, body: string }
        permitInsecure: boolean
        enableWebsockets: boolean
        timeoutPolicy: { response: string, idle: string, idleConnection: string }
        retryPolicy: { count: integer, perTryTimeout: string, retryOn: [string] }
        healthCheckPolicy: { path: string, intervalSeconds: integer, timeoutSeconds: integer, unhealthyThresholdCount: integer, healthyThresholdCount: integer }
        loadBalancerPolicy: { strategy: string }
        pathRewritePolicy: { replacePrefix: [{ prefix: string, replacement: string }] }
        requestHeadersPolicy: &headers { set: [{ name: string, value: string }], remove: [string] }
        responseHeadersPolicy: *headers
    includes:
      - { name: string, namespace: string, conditions: *conditions }
    tcpproxy: { services: *services }

- names: { kind: TLSCertificateDelegation, plural: tlscertificatedelegations }
  spec:
    delegations:
      - { secretName: string, targetNamespaces: [string] }
