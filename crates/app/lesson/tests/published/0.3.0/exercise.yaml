format: 1
id: published
title: {en: Prices to keep, ko: 보관할 가격, ja: 保存する価格}
minutes: 5
builds_on: [revisions]
world: {samples: true, nodes: 1}
setup:
- kubectl create namespace shop
- {fault: stop, member: m3}
- {wait: 'raft.leader != "" && raft.leader != "m3"', timeout: 30s}
steps:
- text: Create the ConfigMap `prices`.
  stage: {view: overview, tab: versions, key: /registry/configmaps/shop/prices, field: data.mug}
  predict: {question: Can two of three members store it?, options: [They can, They cannot], right: 1}
  actions:
  - run: kubectl create configmap prices -n shop --from-literal=mug=12
    typed: true
    cel: key("/registry/configmaps/shop/prices") != null
  - enter: key("/registry/configmaps/shop/prices").mod_revision
    text: At which revision was it written?
  advice:
  - when: key("/registry/configmaps/default/prices") != null
    text: That created it in the namespace `default`. Add `-n shop`.
- text: Raise the price to 15.
  challenge: true
  goals:
  - text: A mug costs 15
    cel: object("configmaps", "shop", "prices").data.mug == "15"
  solution:
  - kubectl patch configmap prices -n shop -p '{"data":{"mug":"15"}}'
recap:
  points: [An update keeps the key.]
  review: {question: How many members are a majority of three?, options: [One, Two], right: 2}
