openapi: 3.1.0
info:
  title: Mallard watcher
  version: "1"
  description: |
    The read-only API of `mallard watch`. Its errors and request limits are those of a node's API.
    With `--api-token-file`, every path except the two probes needs the token.
security: [{}, { token: [] }]
paths:
  /v1/watch:
    get:
      summary: The streams, the token routes and the active alerts
      responses:
        "200":
          description: The watcher's status.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Status" }
  /health/live:
    get:
      summary: Liveness probe
      responses:
        "200": { description: The process responds. }
  /health/ready:
    get:
      summary: Readiness probe
      responses:
        "200": { description: The watcher is ready. }
        "503": { description: "A stream has not been read yet, or a critical alert is active." }
  /metrics:
    get:
      summary: Metrics
      responses:
        "200": { description: The metrics in Prometheus's text format. }
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
  schemas:
    Status:
      type: object
      properties:
        version: { type: string }
        ready: { type: boolean }
        auditedAt: { type: [string, "null"], format: date-time, description: "The start of the last finished audit; of several connections, the oldest." }
        streams: { type: array, items: { $ref: "#/components/schemas/Stream" } }
        routes: { type: array, items: { $ref: "#/components/schemas/Route" } }
        alerts: { type: array, items: { $ref: "#/components/schemas/Alert" } }
    Stream:
      type: object
      properties:
        stream: { type: string, description: The IDs of the source and the destination. }
        accepted: { type: integer, description: Entries that the Inbox has accepted. }
        verified: { type: integer, description: Accepted entries that the source has confirmed. }
        paused: { type: boolean, description: Whether payouts are paused or held. }
        guarded: { type: boolean, description: Whether the watcher has a signer for the destination. }
        checkedAt: { type: string, format: date-time }
    Route:
      type: object
      description: A listed token route's link with one source.
      properties:
        stream: { type: string, description: The IDs of the source and the destination. }
        route: { type: string, description: The route's address on the destination. }
        paused: { type: boolean }
        guardian: { type: boolean, description: Whether the watcher's key can pause the link. }
        verifier: { type: boolean, description: Whether the watcher's key confirms its payouts. }
        waiting: { type: integer, description: Payouts and refunds that wait. }
        unconfirmed: { type: integer, description: "Those that await the verifier, and are not refuted." }
        refuted: { type: integer, description: Those whose entries the source has not sent. }
        complete: { type: boolean, description: "False while the counts are lower bounds, as after a start or in a flood." }
        allowance: { type: [string, "null"], description: "The whole tokens that the verifier confirms on this link in 24 hours; null for another key, or while it is unknown." }
        allowanceUsed: { type: [string, "null"], description: How much of that is taken. }
    Alert:
      type: object
      properties:
        kind: { type: string }
        chain: { type: string, description: "The chain's ID; empty for a whole connection, or the watcher." }
        subject: { type: string, description: Distinguishes the alerts of one kind on one chain. }
        detail: { type: string }
        remedy: { type: string }
