# An exercise with each kind of selection, for the tests of the lesson panel.
format: 1
id: panel
title: Keys, bytes and writes
world: {members: 1, nodes: 1}
files:
  ~/hello.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: hello\ndata:\n  color: red\n"
steps:
- text: An object is stored under a key.
  stage: {view: keys}
  actions:
  - run: kubectl apply -f hello.yaml
  - find: {key: /registry/configmaps/default/hello}
    text: Select its key
    hints: ["Open `configmaps/`, and then `default/`."]
- text: Its value is a sequence of bytes.
  stage: {view: bytes, key: /registry/configmaps/default/hello}
  actions:
  - {find: {field: data.color}, text: Select the color}
- text: Controllers react to a write.
  stage: {view: changes}
  actions:
  - run: kubectl create deployment web --image=nginx
    cel: size(keys("/registry/pods/default/web-")) > 0
  - {find: {write: {key: /registry/pods/default/web-*, verb: created}}, text: Select the write that created the Pod}
