# A lesson. `cargo run -p etcdscope-cli -- lesson check FILE` plays it and reports problems by line.
#
# Markup: `code`, *term* at its first use, {expression} evaluated against the cluster; a blank line starts a paragraph.
# Expressions are CEL and can use: revision, compacted, key(NAME), key(NAME, REVISION), keys(PREFIX), object(RESOURCE, NAMESPACE, NAME),
# objects(RESOURCE, NAMESPACE), members, leader, requests, all_requests, commands, answers, was. docs/LESSONS.md has their fields.
format: 1
id: NAME
title: {en: A new lesson, ko: 새 실습, ja: 新しいレッスン}
track: storage
minutes: 5
question:
  en: What does a second put do to the first value?
  ko: 같은 키에 두 번째로 쓰면 첫 번째 값은 어떻게 될까요?
  ja: 同じキーにもう一度書くと、最初の値はどうなるでしょうか。
world: {kube: false} # overrides of the defaults: seed, members, nodes, controllers, kube, encryption, apiserver_flags, etcd_flags
steps:
- text:
    en: "The store is at revision {revision}. Write `/piyo` twice."
    ko: "스토어는 지금 리비전 {revision}에 있습니다. `/piyo` 키에 두 번 씁니다."
    ja: "ストアはいまリビジョン{revision}です。`/piyo`に2回書きます。"
  stage: {view: keys, key: /piyo} # the view to open: view, key, revision, stage, field, cache, open
  predict:
    question: {en: "What is its `version` then?", ko: "그때 `version` 값은 얼마일까요?", ja: "そのとき、`version`はいくつでしょうか。"}
    options:
    - {en: "1", ko: "1", ja: "1"}
    - {en: "2", ko: "2", ja: "2"}
    right: 2
    why: {en: It counts the puts of this key., ko: 이 키에 쓴 횟수를 셉니다., ja: このキーへの書き込み回数を数えます。}
  type: etcdctl put /piyo hoge
  goals:
  - text: {en: "`/piyo` has `version` 2", ko: "`/piyo` 키의 `version` 값이 2", ja: "`/piyo`の`version`が2"}
    cel: key("/piyo").version == 2
    unmet: {en: The key was not written twice., ko: 키에 두 번 쓰지 않았습니다., ja: キーに2回書かれていません。}
  after:
    en: The first value stays readable at its own revision.
    ko: 첫 번째 값은 자신의 리비전에서 계속 읽을 수 있습니다.
    ja: 最初の値は、そのリビジョンで引き続き読めます。
  hints: # three: a nudge, the tool, nearly the command
  - {en: Both times the same key., ko: 두 번 모두 같은 키입니다., ja: 2回とも同じキーです。}
  - {en: "`etcdctl put` takes a key and a value.", ko: "`etcdctl put` 명령에 키와 값을 적습니다.", ja: "`etcdctl put`に、キーと値を渡します。"}
  - {en: "`etcdctl put /piyo hoge`", ko: "`etcdctl put /piyo hoge`", ja: "`etcdctl put /piyo hoge`"}
# Moves: a line to type, `continue`, {answer: N}, {terminal: N, line: …, wait: false}, {interrupt: N}, {fault: crash, member: leader},
# {encryption: …}, {file: PATH, text: …}, {hold: STAGE}, {release: STAGE}, {sleep: 5s}
solution: # a list for each step
- - answer: 2
  - etcdctl put /piyo hoge
  - etcdctl put /piyo fuga
also:
- - answer: 1
  - for v in hoge fuga; do etcdctl put /piyo $v; done
refused: # where each gets stuck: step and goal, from 1
- {moves: [{answer: 2}, etcdctl put /piyo hoge], step: 1, goal: 1}
- {moves: [{answer: 2}, etcdctl put /piyo hoge, etcdctl put /piyo2 hoge], step: 1, goal: 1}
- {moves: [{answer: 2}, etcdctl put /piyo hoge, etcdctl del /piyo, etcdctl put /piyo fuga], step: 1, goal: 1}
