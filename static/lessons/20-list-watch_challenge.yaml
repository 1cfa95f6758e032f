format: 1
id: list-watch-challenge
challenge: true
follows: list-watch
title: {en: Catch up after an outage, ko: 중단된 동안의 변경 따라잡기, ja: 停止中の変更に追いつく}
track: reads
focused: true
minutes: 5
variables:
- {name: brief, kind: choice, default: migration, choices: [migration, rollout, import]}
- {name: gone, kind: choice, default: payments, choices: [payments, smtp, backup]}
expressions:
  # The last request, as a list that is empty before the first.
  last: '(requests == [] ? [] : [requests[size(requests) - 1]])'
  # The resourceVersions from which the learner has started a watch.
  configmaps: >-
    requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/default/)?configmaps[?]")
    && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  secrets: >-
    requests.filter(r, r.resource == "secrets" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/default/)?secrets[?]")
    && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  listed: requests.exists(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/default/)?secrets([?]|$)") && !r.target.contains("watch="))
files:
  ~/list.sh: |
    # Usage: sh list.sh RESOURCE
    kubectl get --raw "/api/v1/namespaces/default/${1:?name a resource, such as configmaps}" |
      jq -r '(.items[].metadata | "\(.name), written at \(.resourceVersion)"), "List at revision \(.metadata.resourceVersion)"'
  ~/watch.sh: |
    # Usage: sh watch.sh RESOURCE REVISION
    kubectl get --raw "/api/v1/namespaces/default/$1?watch=1&timeoutSeconds=1&resourceVersion=${2:?name a resource and a revision}" |
      jq -r '.type + " " + (.object | if .code then "\(.code) \(.message)" else "\(.metadata.name) at \(.metadata.resourceVersion)" end)'
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- for name in backup database payments queue smtp; do kubectl create secret generic $name; done
- for name in prices theme; do kubectl create configmap $name; done
- sh list.sh secrets > secrets.txt
- kubectl delete secret <<gone>>
- {fault: crash, member: kube-apiserver}
- {fault: restart, member: kube-apiserver}
- {sleep: 3s}
- sh list.sh configmaps > configmaps.txt
- kubectl create configmap <<brief>>; kubectl create configmap banner
- kubectl delete configmap <<brief>> theme
- kubectl create secret generic webhook
commands:
- cat FILE
- sh list.sh RESOURCE
- sh watch.sh RESOURCE REVISION
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Two controllers have been offline. Their last lists are in `configmaps.txt` and `secrets.txt`. Catch up as they would, and find out what they missed.
    ko: 컨트롤러 두 개가 한동안 연결이 끊겨 있었습니다. 마지막 목록은 `configmaps.txt`, `secrets.txt` 파일에 있습니다. 컨트롤러처럼 따라잡으면서 무엇을 놓쳤는지 알아내세요.
    ja: 2つのコントローラーがオフラインになっていました。最後のリストは`configmaps.txt`と`secrets.txt`にあります。コントローラーと同じ方法で追いつき、何を見逃したかを調べてください。
  stage: {view: overview, tab: keys, key: /registry/secrets/default/}
  remember:
    saved: int(file("~/configmaps.txt").text.split("List at revision ")[1].trim())
    files: '[file("~/configmaps.txt").text, file("~/secrets.txt").text]'
    names: objects("secrets", "default").map(o, o.metadata.name)
  goals:
  - text:
      en: A watch on the ConfigMaps continues from their saved list
      ko: 컨피그맵 워치가 저장된 목록에 이어서 시작됨
      ja: ConfigMapのWatchが、保存済みのリストの続きから始まった
    cel: was.saved in <<configmaps>>
    now:
      en: '{string(<<configmaps>> == [] ? "no watch yet." : "the last one started from " + string(<<configmaps>>[size(<<configmaps>>) - 1]) + ".")}'
      ko: '{string(<<configmaps>> == [] ? "아직 워치가 없습니다." : "마지막 워치의 시작 리비전: " + string(<<configmaps>>[size(<<configmaps>>) - 1]))}'
      ja: '{string(<<configmaps>> == [] ? "Watchはまだありません。" : "最後のWatchは" + string(<<configmaps>>[size(<<configmaps>>) - 1]) + "から始まりました。")}'
  - text:
      en: The name of the ConfigMap that was both created and deleted meanwhile
      ko: 그 사이에 생성되었다가 삭제된 컨피그맵의 이름
      ja: その間に作成され、削除されたConfigMapの名前
    enter: '["<<brief>>", "default/<<brief>>"]'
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
      en: '{string(<<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision) ? "it does." : "no watch follows a current list.")}'
      ko: '{string(<<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision) ? "이어지고 있습니다." : "최신 목록에서 이어지는 워치가 없습니다.")}'
      ja: '{string(<<listed>> && <<secrets>>.exists(v, v > was.saved && v <= revision) ? "続いています。" : "最新のリストに続くWatchがありません。")}'
  - text:
      en: The name of the Secret that was deleted meanwhile
      ko: 그 사이에 삭제된 시크릿의 이름
      ja: その間に削除されたSecretの名前
    enter: '["<<gone>>", "default/<<gone>>"]'
    wrong:
    - enter: was.names
      why: {en: That Secret was not deleted., ko: 그 사이에 삭제된 시크릿이 아닙니다., ja: そのSecretは、その間には削除されていません。}
  keep:
  - text: {en: The two saved lists are unchanged, ko: 저장된 목록 2개가 그대로임, ja: 保存済みの2つのリストが変更されていない}
    cel: file("~/configmaps.txt") != null && file("~/secrets.txt") != null && [file("~/configmaps.txt").text, file("~/secrets.txt").text] == was.files
    lost:
      en: A saved list has been overwritten or deleted. Save a new list under another name.
      ko: 저장된 목록을 덮어썼거나 삭제했습니다. 새 목록은 다른 이름으로 저장하세요.
      ja: 保存済みのリストが上書きまたは削除されました。新しいリストは別の名前で保存してください。
  - text: {en: The API server keeps running, ko: API 서버가 계속 실행 중임, ja: APIサーバーが動き続けている}
    cel: processes.exists(p, p.name == "kube-apiserver" && p.running && p.starts == 2)
    lost:
      en: The API server has been stopped, so its cache has lost the recent events.
      ko: API 서버가 중지되어 캐시의 최근 이벤트가 사라졌습니다.
      ja: APIサーバーが停止したため、キャッシュの最近のイベントが失われました。
  advice:
  - when: '!(was.saved in <<configmaps>>) && <<last>>.exists(r, r.resource == "configmaps" && r.target.contains("watch="))'
    text:
      en: That watch does not continue the saved list. Use the revision in its last line.
      ko: 그 워치는 저장된 목록에서 이어지지 않습니다. 목록의 마지막 줄에 있는 리비전을 쓰세요.
      ja: そのWatchは、保存されたリストの続きではありません。最後の行のリビジョンを使ってください。
  - when: <<secrets>> != [] && <<secrets>>.all(v, v < was.saved)
    text:
      en: Those events are gone. List the Secrets again, and watch from that list.
      ko: 그 이벤트는 사라졌습니다. 시크릿 목록을 다시 조회하고 그 목록부터 워치하세요.
      ja: そのイベントはもうありません。Secretのリストを取得し直し、そこからWatchしてください。
  hints:
  - en: Watch each resource from its saved list. After a 410, save a new list, compare its names with the old one, and watch from the new list.
    ko: 리소스마다 저장된 목록에 이어서 워치하세요. 410 오류가 나면 새 목록을 저장해 이전 목록과 이름을 비교하고, 새 목록에 이어서 워치합니다.
    ja: リソースごとに、保存済みのリストの続きからWatchしてください。410が返ったら新しいリストを保存し、古いリストと名前を比べて、新しいリストの続きからWatchします。
  - en: "`sh watch.sh configmaps {was.saved}` resumes the first controller."
    ko: "`sh watch.sh configmaps {was.saved}` 명령으로 첫 번째 컨트롤러의 워치를 이어 갈 수 있습니다."
    ja: "`sh watch.sh configmaps {was.saved}`で、1つ目のコントローラーを再開できます。"
solution:
- - &resume sh watch.sh configmaps $(tail -n 1 configmaps.txt | cut -d ' ' -f 4)
  - &expired sh watch.sh secrets $(tail -n 1 secrets.txt | cut -d ' ' -f 4)
  - sh list.sh secrets > new.txt; diff secrets.txt new.txt
  - sh watch.sh secrets $(tail -n 1 new.txt | cut -d ' ' -f 4)
also:
# `kubectl get -w` lists, and then watches from that list.
- moves: [*resume, {terminal: 2, line: kubectl get secrets -w, wait: false}, {sleep: 2s}]
refused:
# The watch from the saved list of Secrets ends with a 410.
- {goal: 3, moves: [*resume, *expired]}
# A watch from 0 starts from the present, and skips what happened meanwhile.
- {goal: 1, moves: [sh watch.sh configmaps 0]}
recap:
  points:
  - en: List, and then watch from the list's `resourceVersion`. No change in between is lost.
    ko: 목록을 조회한 다음, 그 목록의 `resourceVersion`부터 워치합니다. 그 사이의 변경도 빠지지 않습니다.
    ja: リストを取得し、その`resourceVersion`からWatchします。その間の変更も失われません。
  - en: When a watch ends, resume from its last event.
    ko: 워치가 끝나면 마지막 이벤트부터 이어 갑니다.
    ja: Watchが終了したら、最後のイベントから再開します。
  - en: A 410 means that the events are gone. List again, compare with your copy, and watch from the new list.
    ko: 410 오류는 이벤트가 사라졌다는 뜻입니다. 목록을 다시 조회해 사본과 비교하고, 새 목록에 이어서 워치합니다.
    ja: 410は、イベントが残っていないという意味です。リストを取得し直してコピーと比べ、新しいリストの続きからWatchします。
  commands:
  - kubectl get --raw PATH | jq .metadata
  - kubectl get --raw 'PATH?watch=1&resourceVersion=N'
  - kubectl get pods -w --output-watch-events
