format: 1
id: list-watch-challenge
challenge: true
follows: list-watch
title: {en: Catch up after an outage, ko: 중단된 동안의 변경 따라잡기, ja: 停止中の変更に追いつく}
track: reads
minutes: 5
variables:
- {name: brief, kind: choice, default: migration, choices: [migration, rollout, import]}
- {name: gone, kind: choice, default: payments, choices: [payments, smtp, backup]}
expressions:
  # The last request, as a list that is empty before the first.
  last: '(requests == [] ? [] : [requests[size(requests) - 1]])'
  # The resourceVersions from which the learner has started a watch that covers `shop`.
  configmaps: >-
    requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?configmaps[?]")
    && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  secrets: >-
    requests.filter(r, r.resource == "secrets" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?secrets[?]")
    && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  listed: requests.exists(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?secrets([?]|$)") && !r.target.contains("watch="))
files:
  ~/event.jq: |
    [.type, .object.metadata.name, .object.metadata.resourceVersion]
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace shop
- for name in backup database payments queue smtp; do kubectl -n shop create secret generic $name; done
- for name in prices theme; do kubectl -n shop create configmap $name; done
- kubectl get --raw /api/v1/namespaces/shop/secrets > ~/secrets.json
- kubectl -n shop delete secret <<gone>>
- {fault: crash, member: kube-apiserver}
- {fault: restart, member: kube-apiserver}
- {sleep: 3s}
- kubectl get --raw /api/v1/namespaces/shop/configmaps > ~/configmaps.json
- kubectl -n shop create configmap <<brief>>; kubectl -n shop create configmap banner
- kubectl -n shop delete configmap <<brief>> theme
- kubectl -n shop create secret generic webhook
commands:
- kubectl get --raw /api/v1/namespaces/NAMESPACE/RESOURCE > new.json
- jq -c '.metadata, (.items[].metadata | [.name, .resourceVersion])' FILE
- kubectl get --raw '/api/v1/namespaces/NAMESPACE/RESOURCE?watch=1&resourceVersion=REVISION&timeoutSeconds=1' | jq -cf event.jq
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Two clients of the namespace `shop` have been offline. Their last lists are in `configmaps.json` and `secrets.json`. Catch up as they would, and find out what they missed.
    ko: "`shop` 네임스페이스를 지켜보던 클라이언트 2개가 한동안 중단되었습니다. 마지막 목록은 `configmaps.json`, `secrets.json` 파일에 있습니다. 클라이언트가 하듯이 따라잡고, 놓친 변경을 알아내세요."
    ja: 名前空間`shop`の2つのクライアントが、しばらく停止していました。最後のリストは`configmaps.json`と`secrets.json`にあります。クライアントと同じ手順で追いつき、見逃した変更を調べてください。
  stage: {view: overview}
  remember:
    saved: int(file("~/configmaps.json").text.split('"resourceVersion":"')[1].split('"')[0])
    files: '[file("~/configmaps.json").text, file("~/secrets.json").text]'
    names: objects("secrets", "shop").map(o, o.metadata.name)
  goals:
  - text:
      en: A watch on the ConfigMaps continues from their saved list
      ko: 컨피그맵 워치가 저장된 목록에 이어서 시작됨
      ja: ConfigMapのWatchが、保存済みのリストの続きから始まった
    cel: was.saved in <<configmaps>>
    now:
      en: '{string(<<configmaps>> == [] ? "no watch from a revision in the namespace shop." : "the last one started from " + string(<<configmaps>>[size(<<configmaps>>) - 1]) + ".")}'
      ko: '{string(<<configmaps>> == [] ? "shop 네임스페이스에 리비전을 지정한 워치가 없습니다." : "마지막 워치는 리비전 " + string(<<configmaps>>[size(<<configmaps>>) - 1]) + "부터 시작했습니다.")}'
      ja: '{string(<<configmaps>> == [] ? "名前空間shopには、リビジョンを指定したWatchがありません。" : "最後のWatchはリビジョン" + string(<<configmaps>>[size(<<configmaps>>) - 1]) + "から始まりました。")}'
  - text:
      en: The name of the ConfigMap that was both created and deleted meanwhile
      ko: 그 사이에 생성되었다가 삭제된 컨피그맵의 이름
      ja: その間に作成され、削除されたConfigMapの名前
    enter: '["<<brief>>", "shop/<<brief>>"]'
    wrong:
    - enter: '"theme"'
      why: {en: That one was already in the saved list., ko: 저장된 목록에 이미 있던 컨피그맵입니다., ja: それは保存済みのリストにすでにありました。}
    - enter: '"banner"'
      why: {en: "That one was created, but not deleted.", ko: 그 사이에 생성되었지만 삭제되지는 않았습니다., ja: それはその間に作成されましたが、削除はされていません。}
  - text:
      en: A watch on the Secrets continues from a list, without an error
      ko: 시크릿 워치가 목록에 이어서 오류 없이 시작됨
      ja: SecretのWatchが、リストの続きからエラーなく始まった
    # Any new list is newer than the saved list of ConfigMaps, which the cache can still serve.
    cel: <<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision)
    now:
      en: >-
        {string(<<secrets>> == [] ? "no watch from a revision in the namespace shop." : <<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision)
        ? "a watch follows a current list." : "no watch follows a current list of the namespace shop.")}
      ko: >-
        {string(<<secrets>> == [] ? "shop 네임스페이스에 리비전을 지정한 워치가 없습니다." : <<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision)
        ? "최신 목록에 이어지는 워치가 있습니다." : "shop 네임스페이스의 최신 목록에 이어지는 워치가 없습니다.")}
      ja: >-
        {string(<<secrets>> == [] ? "名前空間shopには、リビジョンを指定したWatchがありません。" : <<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision)
        ? "最新のリストに続くWatchがあります。" : "名前空間shopの最新のリストに続くWatchがありません。")}
  - text:
      en: The name of the Secret that was deleted meanwhile
      ko: 그 사이에 삭제된 시크릿의 이름
      ja: その間に削除されたSecretの名前
    enter: '["<<gone>>", "shop/<<gone>>"]'
    wrong:
    - enter: was.names
      why: {en: That Secret was not deleted., ko: 그 사이에 삭제된 시크릿이 아닙니다., ja: そのSecretは、その間には削除されていません。}
  keep:
  - text: {en: The two saved lists are unchanged, ko: 저장된 목록 2개가 그대로임, ja: 保存済みの2つのリストが変更されていない}
    cel: file("~/configmaps.json") != null && file("~/secrets.json") != null && [file("~/configmaps.json").text, file("~/secrets.json").text] == was.files
    lost:
      en: A saved list has been overwritten or deleted. Save a new list under another name.
      ko: 저장된 목록을 덮어썼거나 삭제했습니다. 새 목록은 다른 이름으로 저장하세요.
      ja: 保存済みのリストが上書きまたは削除されました。新しいリストは別の名前で保存してください。
  - text: {en: kube-apiserver keeps running, ko: kube-apiserver가 계속 실행 중임, ja: kube-apiserverが動き続けている}
    cel: processes.exists(p, p.name == "kube-apiserver" && p.running && p.starts == 2)
    lost:
      en: kube-apiserver has been stopped, so its cache has lost the recent events.
      ko: kube-apiserver가 중지되어 캐시의 최근 이벤트가 사라졌습니다.
      ja: kube-apiserverが停止したため、キャッシュの最近のイベントが失われました。
  advice:
  - when: '!(was.saved in <<configmaps>>) && <<last>>.exists(r, r.resource == "configmaps" && r.target.contains("watch="))'
    text:
      en: That watch does not continue the saved list. Use the namespace `shop`, and the list's own `resourceVersion`.
      ko: 저장된 목록에 이어지는 워치가 아닙니다. `shop` 네임스페이스에서 목록 자체의 `resourceVersion`부터 워치하세요.
      ja: そのWatchは、保存済みのリストの続きではありません。名前空間`shop`と、リスト自体の`resourceVersion`を指定してください。
  - when: <<secrets>> != [] && <<secrets>>.all(v, v < was.saved)
    text:
      en: The cache no longer has those events (410). Save a new list of Secrets to another file, and watch from that.
      ko: 캐시에 그 이벤트가 더 이상 없습니다(410). 시크릿 목록을 다른 파일에 새로 저장하고, 그 목록에 이어서 워치하세요.
      ja: そのイベントは、もうキャッシュにありません(410)。Secretのリストを別のファイルに新しく保存し、その続きからWatchしてください。
  hints:
  - en: Each file has the `resourceVersion` from which its client resumes. The cache may no longer have the events for both.
    ko: 각 파일에는 클라이언트가 재개할 `resourceVersion` 값이 있습니다. 캐시에 양쪽의 이벤트가 모두 남아 있다는 보장은 없습니다.
    ja: 各ファイルには、クライアントが再開に使う`resourceVersion`があります。キャッシュに両方のイベントが残っているとは限りません。
  - en: Watch each resource from its saved list. After a 410, save a new list, compare its names with the old one, and watch from the new list.
    ko: 리소스마다 저장된 목록에 이어서 워치하세요. 410 오류가 나면 새 목록을 저장해 이전 목록과 이름을 비교하고, 새 목록에 이어서 워치합니다.
    ja: リソースごとに、保存済みのリストの続きからWatchしてください。410が返ったら新しいリストを保存し、古いリストと名前を比べて、新しいリストの続きからWatchします。
  - en: '`kubectl get --raw "/api/v1/namespaces/shop/configmaps?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion configmaps.json)"` resumes the first client.'
    ko: '첫 번째 클라이언트는 `kubectl get --raw "/api/v1/namespaces/shop/configmaps?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion configmaps.json)"` 명령으로 재개합니다.'
    ja: '1つ目のクライアントは、`kubectl get --raw "/api/v1/namespaces/shop/configmaps?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion configmaps.json)"`で再開できます。'
solution:
- - &resume kubectl get --raw "/api/v1/namespaces/shop/configmaps?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion configmaps.json)" | jq -c '[.type, .object.metadata.name]'
  - &expired kubectl get --raw "/api/v1/namespaces/shop/secrets?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion secrets.json)"
  - kubectl get --raw /api/v1/namespaces/shop/secrets > new.json
  - jq -c '[.items[].metadata.name]' secrets.json new.json
  - kubectl get --raw "/api/v1/namespaces/shop/secrets?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion new.json)"
also:
# `kubectl get -w` lists, and then watches from that list.
- moves: [*resume, {terminal: 2, line: kubectl -n shop get secrets -w, wait: false}, {sleep: 2s}]
refused:
# The watch from the saved list of Secrets ends with a 410.
- {goal: 3, moves: [*resume, *expired]}
# Without a resourceVersion, a watch starts from the present, and skips what happened meanwhile.
- {goal: 1, moves: ["kubectl get --raw '/api/v1/namespaces/shop/configmaps?watch=1&timeoutSeconds=1'"]}
# Another namespace does not have these changes.
- goal: 1
  moves:
  - kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=1&resourceVersion=$(jq -r .metadata.resourceVersion configmaps.json)"
recap:
  points:
  - en: List, and then watch from the list's `resourceVersion`. No change in between is lost.
    ko: 목록을 조회한 다음, 그 목록의 `resourceVersion`부터 워치합니다. 그 사이의 변경도 빠지지 않습니다.
    ja: リストを取得し、その`resourceVersion`からWatchします。その間の変更も失われません。
  - en: When a watch ends, resume from its last event or bookmark.
    ko: 워치가 끝나면 마지막 이벤트나 북마크부터 재개합니다.
    ja: Watchが終わったら、最後のイベントかブックマークから再開します。
  - en: A 410 means that the events are gone. List again, compare with your copy, and watch from the new list.
    ko: 410 오류는 이벤트가 사라졌다는 뜻입니다. 목록을 다시 조회해 사본과 비교하고, 새 목록에 이어서 워치합니다.
    ja: 410は、イベントが残っていないという意味です。リストを取得し直してコピーと比べ、新しいリストの続きからWatchします。
  commands:
  - kubectl get --raw PATH | jq .metadata
  - kubectl get --raw 'PATH?watch=1&resourceVersion=N'
  - kubectl get pods -w --output-watch-events
