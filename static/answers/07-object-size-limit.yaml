track: storage
question:
  en: How large can an object be? Why does apply fail at 262144 bytes?
  ko: 오브젝트의 최대 크기는 얼마이고, apply는 왜 262144바이트에서 실패하나요?
  ja: オブジェクトの最大サイズは？applyが262144バイトで失敗するのはなぜ？
verdict:
  en: An object can be about 1.5 MiB by default, and the data in a ConfigMap or Secret 1 MiB.
  ko: 오브젝트는 기본 설정에서 약 1.5 MiB까지, 컨피그맵과 시크릿의 데이터는 1 MiB까지 저장할 수 있습니다.
  ja: オブジェクトはデフォルトで約1.5 MiBまで、ConfigMapとSecretのデータは1 MiBまでです。
reason:
  en: "`kubectl apply` fails sooner because it copies your manifest into an annotation, and annotations are limited to 256 KiB (262144 bytes)."
  ko: "`kubectl apply` 명령이 더 일찍 실패하는 것은 매니페스트를 어노테이션에 복사하는데, 어노테이션의 한도가 256 KiB(262144바이트)이기 때문입니다."
  ja: "`kubectl apply`がそれより小さくても失敗するのは、上限が256 KiB(262144バイト)のアノテーションにマニフェストをコピーするためです。"
keywords:
  en: maximum size limit, max value size, too big, too large, annotation too long, ConfigMap 1MB, 1.5MB, 256KB, large CRD install fails, Argo CD sync, Helm release, Grafana dashboard, 413, last-applied-configuration, max-request-bytes, how big can a ConfigMap or Secret be, exceeds 1MiB, request size, payload, large file, message larger than max, largest object, largest value, how much data fits in a ConfigMap, manifest too big, megabyte, byte limit, raise the size limit, how big can a custom resource or CR get, large status
  ko: 크기 제한, 용량 제한, 최대 사이즈, 너무 큼, 너무 김, annotation 애너테이션, ConfigMap Secret 1MB, 256KB, 큰 CRD 설치 실패, Argo CD, 헬름 Helm, 413, 큰 파일, 크기 초과
  ja: サイズ制限, サイズ上限, 最大容量, 大きすぎる, 長すぎる, annotation, コンフィグマップ シークレット 1MB, 256KB, 大きなCRD インストール失敗, Argo CD, Helm, 413, 大きなファイル, サイズ超過
errors:
- "metadata.annotations: Too long"
- "Too long: may not be more than 1048576 bytes"
- "etcdserver: request is too large"
- trying to send message larger than max
- "Request entity too large: limit is"
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  setup:
  - head -c 300000 /dev/zero | tr '\0' a > data
  - kubectl create configmap big --from-file=data --dry-run=client -o yaml > big.yaml
  steps:
  - note:
      en: "`big.yaml` is a ConfigMap with 300,000 bytes of data, and no annotations of its own."
      ko: "`big.yaml` 파일은 데이터가 300,000바이트이고 어노테이션은 없는 컨피그맵입니다."
      ja: "`big.yaml`は、データが300,000バイトで、アノテーションのないConfigMapです。"
    moves:
    - kubectl apply -f big.yaml
    claims:
    - '!file("~/big.yaml").text.contains("annotations")'
    - 'new_commands[0].output.contains("metadata.annotations: Too long: may not be more than 262144 bytes")'
  - note:
      en: With `--server-side`, the API server does the merging and needs no copy, so the same file fits.
      ko: "`--server-side` 옵션을 쓰면 API 서버가 병합을 맡아 사본이 필요 없으므로 같은 파일이 저장됩니다."
      ja: "`--server-side`ではAPIサーバーがマージを行い、コピーが不要なため、同じファイルを保存できます。"
    moves:
    - kubectl apply --server-side -f big.yaml
    - etcdctl get /registry/configmaps/default/big --print-value-only | wc -c
    claims:
    - size(object("configmaps", "default", "big").data.data) == 300000
    - '!has(object("configmaps", "default", "big").metadata.annotations)'
  evidence: {view: bytes, key: /registry/configmaps/default/big, field: data.data}
recording: kube/answer_object_size_limit
marks: [262144 bytes, serverside-applied]
figure:
  caption:
    en: The error tells you which limit you reached. etcd is the cluster's database.
    ko: 오류 메시지로 어느 한도에 걸렸는지 알 수 있습니다. etcd는 클러스터의 데이터베이스입니다.
    ja: どの上限に達したかはエラーで分かります。etcdはクラスターのデータベースです。
  table:
    en: |
      | Limit | Applies to | Error contains |
      |---|---|---|
      | 256 KiB | An object's annotations | 262144 bytes |
      | 1 MiB | ConfigMap or Secret data | 1048576 bytes |
      | 1.5 MiB | A write to etcd | request is too large |
      | 2 MiB | The API server's etcd client | larger than max |
      | 3 MiB | An API request | entity too large |
    ko: |
      | 한도 | 대상 | 오류 문구 |
      |---|---|---|
      | 256 KiB | 어노테이션 합계 | 262144 bytes |
      | 1 MiB | 컨피그맵, 시크릿의 데이터 | 1048576 bytes |
      | 1.5 MiB | etcd 쓰기 요청 | request is too large |
      | 2 MiB | API 서버의 etcd 클라이언트 | larger than max |
      | 3 MiB | API 요청 | entity too large |
    ja: |
      | 上限 | 対象 | エラーの文言 |
      |---|---|---|
      | 256 KiB | アノテーションの合計 | 262144 bytes |
      | 1 MiB | ConfigMap、Secretのデータ | 1048576 bytes |
      | 1.5 MiB | etcdへの書き込み | request is too large |
      | 2 MiB | APIサーバーのetcdクライアント | larger than max |
      | 3 MiB | APIリクエスト | entity too large |
advice:
  en: |
    For the annotation error, which is common with large CustomResourceDefinitions, use `kubectl apply --server-side`. It can report a [conflict](answer:apply-conflict) if you change a field that another tool set.

    For the other errors, split the object, or move the data to a volume, an image or object storage.

    Only the 1.5 MiB limit has a flag: etcd's `--max-request-bytes`. Raising it gains little, because the 2 MiB limit remains, and large writes delay other requests.
  ko: |
    큰 CustomResourceDefinition에서 흔한 어노테이션 오류는 `kubectl apply --server-side` 명령으로 해결하세요. 다른 도구가 설정한 필드를 바꾸면 [충돌](answer:apply-conflict)이 보고될 수 있습니다.

    나머지 오류라면 오브젝트를 나누거나 데이터를 볼륨, 이미지, 오브젝트 스토리지로 옮기세요.

    플래그로 바꿀 수 있는 것은 1.5 MiB 한도(etcd의 `--max-request-bytes`)뿐입니다. 올려도 2 MiB 한도가 남고, 큰 쓰기는 다른 요청을 늦추므로 이득이 적습니다.
  ja: |
    大きなCustomResourceDefinitionでよく起きるアノテーションのエラーには、`kubectl apply --server-side`を使ってください。ほかのツールが設定したフィールドを変えると、[競合](answer:apply-conflict)が報告されることがあります。

    それ以外のエラーでは、オブジェクトを分割するか、データをボリューム、イメージ、オブジェクトストレージに移します。

    フラグで変えられるのは1.5 MiBの上限(etcdの`--max-request-bytes`)だけです。上げても2 MiBの上限が残り、大きな書き込みはほかのリクエストを遅らせるため、利点はわずかです。
lesson: apply
related: [apply-create-replace, apply-conflict, database-space-exceeded]
upstream:
- {title: etcd system limits, url: "https://etcd.io/docs/v3.7/dev-guide/limit/"}
- {title: ConfigMaps, url: "https://kubernetes.io/docs/concepts/configuration/configmap/"}
- {title: Server-Side Apply, url: "https://kubernetes.io/docs/reference/using-api/server-side-apply/"}
