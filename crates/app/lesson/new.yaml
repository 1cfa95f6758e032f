# A lesson. Its challenge goes into NN-NAME_challenge.yaml; 11-encryption_challenge.yaml is an example.
# `cargo run -p etcdscope-cli -- lesson check --strict FILE` plays it and reports problems by line.
#
# Markup: `code`, *term* at its first use, {expression} evaluated against the cluster; a blank line starts a paragraph.
# Expressions are CEL and can use: revision, compacted, key(NAME), key(NAME, REVISION), keys(PREFIX), object(RESOURCE, NAMESPACE, NAME),
# objects(RESOURCE, NAMESPACE), members, leader, requests, all_requests, commands, selected, was. docs/reference/LESSONS.md has their fields.
format: 1
id: NAME
title: {en: A new lesson, ko: 새 실습, ja: 新しいレッスン}
track: storage
builds_on: [revisions] # the IDs of the lessons to take first
minutes: 5
question:
  en: What does a second put do to the first value?
  ko: 같은 키에 두 번째로 쓰면 첫 번째 값은 어떻게 될까요?
  ja: 同じキーにもう一度書くと、最初の値はどうなる？
world: {kube: false} # overrides of the defaults: seed, members, nodes, controllers, kube, encryption, apiserver_flags, etcd_flags
steps:
- title: {en: Two puts, ko: 두 번 쓰기, ja: 2回の書き込み}
  text:
    en: "The store is at revision {revision}."
    ko: "스토어는 지금 리비전 {revision}에 있습니다."
    ja: "ストアは現在リビジョン{revision}です。"
  stage: {view: keys, key: /piyo} # the view to open: view, key, revision, phase, field, cache, tab, open
  predict:
    question: {en: "You write `/piyo` twice. What is its `version`?", ko: "`/piyo` 키에 두 번 쓰면 `version` 값은 얼마일까요?", ja: "`/piyo`に2回書くと、`version`はいくつでしょうか。"}
    options:
    - {en: "1", ko: "1", ja: "1"}
    - {en: "2", ko: "2", ja: "2"}
    right: 2
    why: {en: It counts the puts of this key., ko: 이 키에 쓴 횟수를 셉니다., ja: このキーへの書き込み回数を数えます。}
  actions: # in order: run, control, step, find, enter, wait or goal
  - run: etcdctl put /piyo hoge
    cel: key("/piyo").text == "hoge" # any command with this effect counts
  - goal: key("/piyo").version >= 2 && key("/piyo").text != "hoge"
    text: {en: Write another value to it, ko: 다른 값을 쓰세요, ja: 別の値を書き込んでください}
    hints:
    - {en: "`etcdctl put` takes a key and a value.", ko: "`etcdctl put` 명령에 키와 값을 적습니다.", ja: "`etcdctl put`に、キーと値を渡します。"}
    solution: [etcdctl put /piyo fuga]
  - find: {key: /piyo, revision: '{key("/piyo").create_revision}'}
    text: {en: Select the revision of the first value, ko: 첫 번째 값의 리비전을 선택하세요, ja: 最初の値のリビジョンを選択してください}
    hints:
    - {en: Its `version` is 1., ko: "`version` 값이 1입니다.", ja: "`version`は1です。"}
    wrong: # the likely mistakes
    - find: {key: /piyo, revision: '{key("/piyo").mod_revision}'}
      why: {en: That is the latest value., ko: 최신 값입니다., ja: それは最新の値です。}
  keep: # what the step cannot do without
  - text: {en: The history is complete, ko: 이력이 모두 남아 있음, ja: 履歴がすべて残っている}
    cel: compacted == 0
    lost: {en: It has been compacted., ko: 컴팩션되었습니다., ja: コンパクションされました。}
  evidence: {part: history} # by default the last selection
  after:
    en: The first value stays readable at revision {selected.revision}.
    ko: 첫 번째 값은 리비전 {selected.revision}에서 계속 읽을 수 있습니다.
    ja: 最初の値は、リビジョン{selected.revision}で引き続き読めます。
also: # other solutions, from the start of a step
- {step: 1, moves: [etcdctl put /piyo hoge, echo piyo | etcdctl put /piyo]}
refused: # wrong answers, and the action at which each gets stuck
- {step: 1, goal: 2, moves: [etcdctl put /piyo hoge, etcdctl del /piyo, etcdctl put /piyo fuga]}
