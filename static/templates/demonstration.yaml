format: 1
id: demonstration
title: {en: A demonstration, ko: 데모, ja: デモ}
world: {samples: true}
steps:
- text:
    en: Say here what the demonstration will show.
    ko: 이 데모에서 무엇을 보여 줄지 여기에 적으세요.
    ja: このデモで何を見せるかをここに書いてください。
