# Proposes updates once a release is a week old, by when a compromised one has usually been withdrawn.
# The Go modules are left out: they follow the modelled releases of Kubernetes and etcd.
version: 2
updates:
  - package-ecosystem: cargo
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      # These must change together, and with the version in Trunk.toml.
      wasm-bindgen:
        patterns: ["wasm-bindgen*", js-sys, web-sys]
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      compatible:
        update-types: [minor, patch]
