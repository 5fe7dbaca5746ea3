format: 1
id: partition-and-heal
title: {en: Partition and heal, de: Trennen und verbinden, tr: Böl ve onar}
minutes: 5
idea:
  en: A cut makes two truths. Healing makes one, and nothing is lost.
  de: Ein Schnitt macht zwei Wahrheiten. Verbinden macht daraus eine, und nichts geht verloren.
  tr: Bir kesinti iki doğru yaratır. Onarmak teke indirir, ve hiçbir şey kaybolmaz.
misconception:
  en: The side with more nodes wins.
  de: Die Seite mit mehr Knoten gewinnt.
  tr: Daha çok düğümü olan taraf kazanır.
teacher:
  en: >
    Let them commit before you go on: the question is worth more than the answer. Whoever says "the
    larger side" thinks of a vote. Nobody votes here; each node keeps a tally of its own.
  de: >
    Erst festlegen lassen, dann weitergehen: Die Frage ist mehr wert als die Antwort. Wer "die größere
    Seite" sagt, denkt an eine Abstimmung. Hier stimmt niemand ab; jeder Knoten führt seine eigene Liste.
  tr: >
    İlerlemeden önce bir yanıta karar versinler: soru yanıttan daha değerlidir. “Büyük taraf” diyen bir
    oylama düşünüyordur. Burada kimse oy vermez; her düğüm kendi çetelesini tutar.
needs: {rule: pn, nodes: 5, topology: mesh, log: off, hop: 1.2 s}
vary: {some: [2, 3, 4]}

steps:
  - say:
      en: Five nodes keep one counter together. Click + on any of them, and watch the news travel.
      de: Fünf Knoten führen gemeinsam einen Zähler. Klicke bei einem auf + und sieh zu, wie die Nachricht reist.
      tr: Beş düğüm birlikte tek bir sayaç tutuyor. Herhangi birinde + düğmesine tıkla ve haberin yolculuğunu izle.
    unlock: [plus-minus]
    turn:
      goal: total > 0 and converged
      hints:
        - {en: Every card has a + button., de: Jede Karte hat einen Knopf mit +., tr: Her kartta bir + düğmesi var.}
        - en: One click is enough. Then wait for the dots.
          de: Ein Klick genügt. Dann warte auf die Punkte.
          tr: Tek tıklama yeter. Sonra noktaları bekle.
        - {en: Click + on n1., de: Klicke auf + bei n1., tr: n1’de + düğmesine tıkla.}
      solution: add 1 at n1

  - say:
      en: "Now cut the cluster in two: n4 and n5 on one side, the other three on the other."
      de: "Trenne jetzt den Verbund: n4 und n5 auf der einen Seite, die anderen drei auf der anderen."
      tr: "Şimdi kümeyi ikiye böl: n4 ile n5 bir tarafta, öteki üçü öbür tarafta."
    unlock: [cut, partition]
    turn:
      goal: groups = 2 and side(n4) = only(n4, n5)
      hints:
        - {en: Look at Partition in the bar., de: Sieh dir „Teilen“ in der Leiste an., tr: Çubuktaki “Böl” menüsüne bak.}
        - en: Or drag a line across the links, like a knife.
          de: Oder ziehe einen Strich über die Verbindungen, wie mit einem Messer.
          tr: Ya da bağlantıların üzerinden bıçak gibi bir çizgi çek.
        - {en: "Choose Partition, then Halves.", de: "Wähle „Teilen“, dann „Hälften“.", tr: "“Böl”, sonra “Yarılar” seç."}
      solution: split n4 n5 | n1 n2 n3
      not-enough: cut n1-n4

  - say:
      en: "Both sides go on counting: n5 adds {some}, n1 adds {some} and then 3 more. Neither side hears the other."
      de: "Beide Seiten zählen weiter: n5 um {some}, n1 um {some} und dann noch um 3. Keine hört die andere."
      tr: "İki taraf da saymayı sürdürüyor: n5 {some} ekliyor, n1 önce {some}, sonra 3 daha. Taraflar birbirini duymuyor."
    do: ["add {some} at n5", "add {some} at n1", add 3 at n1]
    until: settled

  - say:
      en: What will the nodes show once all links are healed?
      de: Was werden die Knoten zeigen, wenn alle Verbindungen wieder offen sind?
      tr: Bütün bağlantılar onarılınca düğümler ne gösterecek?
    ask:
      form: choice
      vote: yes
      options:
        - text:
            en: What the right side shows now. It has more nodes.
            de: Was die rechte Seite jetzt zeigt. Sie hat mehr Knoten.
            tr: Sağ tarafın şimdi gösterdiğini. Onun düğümü daha çok.
          right: value(every) = value(n1) at apart
          because:
            en: Nobody votes. A node takes over what it lacks and keeps what it has.
            de: Niemand stimmt ab. Ein Knoten übernimmt, was ihm fehlt, und behält, was er hat.
            tr: Kimse oy vermez. Bir düğüm kendinde eksik olanı alır, elindekini de tutar.
          world: {rule: part0}
        - text:
            en: Everything that was counted on either side.
            de: Alles, was auf beiden Seiten gezählt wurde.
            tr: İki tarafta sayılanların hepsini.
          right: value(every) = total
          because:
            en: Each node's clicks have an entry of their own, so both sides' entries fit together.
            de: Die Klicks jedes Knotens haben ihren eigenen Eintrag. So passen die Einträge beider Seiten zusammen.
            tr: Her düğümün tıklamalarının kendi girdisi var; böylece iki tarafın girdileri birbirine uyar.
        - text:
            en: Two different numbers. They can't agree any more.
            de: Zwei verschiedene Zahlen. Sie können sich nicht mehr einigen.
            tr: İki ayrı sayı. Artık uzlaşamazlar.
          right: truths = 2
          because:
            en: They differ only as long as they can't hear each other.
            de: Sie unterscheiden sich nur, solange sie einander nicht hören.
            tr: Yalnızca birbirlerini duyamadıkları sürece farklıdırlar.
          world: {rule: part0, do: subtract 3 at n5}
      reveal:
        do: [remember apart, heal everything]
        until: settled
        say:
          en: Each side kept its own entries and took over the other's. Nothing was lost.
          de: Jede Seite behielt ihre Einträge und übernahm die der anderen. Nichts ging verloren.
          tr: Her taraf kendi girdilerini tuttu, ötekininkileri de aldı. Hiçbir şey kaybolmadı.

  - say:
      en: Now it is your cluster. Can you make three truths at once?
      de: Jetzt gehört der Verbund dir. Schaffst du drei Wahrheiten auf einmal?
      tr: Artık küme senin. Aynı anda üç ayrı doğru yaratabilir misin?
    unlock: [everything]

claims:
  - id: nothing-lost
    says:
      en: Every click of both sides counts in the end.
      de: Am Ende zählt jeder Klick beider Seiten.
      tr: Sonunda iki tarafın her tıklaması sayılır.
    holds: lost = 0 and value(every) = total
wrong:
  - {rule: part0, fails: nothing-lost}
