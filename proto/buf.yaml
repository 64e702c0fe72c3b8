version: v2
modules:
  - path: src/main/proto
  - path: internal/src/main/proto
  - path: target/googleapis
lint:
  use:
    - STANDARD
    - COMMENTS
