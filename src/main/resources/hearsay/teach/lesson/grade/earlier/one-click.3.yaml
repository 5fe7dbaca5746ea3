format: 1
id: one-click
title: {en: Replicas and gossip, de: Replikate und Gossip, tr: Replikalar ve gossip}
minutes: 5
kind: lesson
idea:
  en: A server answers from its own replica, so a read can be stale. If updates stop and some path still works, gossip brings all replicas to the same count.
  de: Ein Server antwortet aus seinem eigenen Replikat, das veraltet sein kann. Bleiben neue Updates aus und funktioniert noch ein Weg, bringt Gossip alle Replikate auf denselben Stand.
  tr: Sunucu kendi replikasından yanıt verir; bu yüzden okuma eski olabilir. Güncellemeler durur ve bir yol hâlâ çalışırsa gossip tüm replikaları aynı sayıya getirir.
misconception:
  en: A read returns every like that has been accepted, as if a central server held the true count.
  de: Beim Lesen erhält man jedes angenommene Like, als hätte ein zentraler Server den wahren Stand.
  tr: Okuma, gerçek sayıyı merkezi bir sunucu tutuyormuş gibi, kabul edilen her beğeniyi döndürür.
teacher:
  en: "Collect a few numbers before each reveal. Students who count every like in the first question assume a single copy. Those who leave out Ben’s own like assume that a server waits for the others. Add that only we, from outside, see convergence: no server knows that all agree."
  de: "Vor jeder Auflösung einige Zahlen sammeln. Wer bei der ersten Frage alle Likes zählt, nimmt eine einzige Kopie an. Wer Bens eigenes Like weglässt, nimmt an, dass ein Server auf die anderen wartet. Ergänzen, dass nur wir von außen die Konvergenz sehen: Kein Server weiß, dass alle übereinstimmen."
  tr: "Her yanıtı göstermeden önce birkaç sayı toplayın. İlk soruda tüm beğenileri sayanlar tek bir kopya varsayıyordur. Ben’in kendi beğenisini saymayanlar sunucunun diğerlerini beklediğini varsayıyordur. Yakınsamayı yalnızca dışarıdan bizim gördüğümüzü ekleyin: hiçbir sunucu hepsinin aynı durumda olduğunu bilmez."
needs: {rule: pn, nodes: 4, topology: mesh, hop: 1.2 s}
vary: {old: [5, 6, 7], more: [2, 3, 4]}
steps:
  - say:
      en: "Four servers each keep a replica of a post’s likes, and pass on what they hear. {old} likes come in at n2, and spread until all replicas agree: they have converged. Ben reads at n3, and sees them all."
      de: "Vier Server halten je ein Replikat der Likes eines Beitrags und geben weiter, was sie hören. {old} Likes kommen bei n2 an und verbreiten sich, bis alle Replikate übereinstimmen: Sie sind konvergiert. Ben liest bei n3 und sieht alle."
      tr: Dört sunucunun her biri bir gönderinin beğenilerinin replikasını tutuyor ve duyduklarını iletiyor. n2’ye {old} beğeni geliyor ve tüm replikalar aynı olana, yani yakınsayana dek yayılıyor. Ben n3’ten okuyor ve hepsini görüyor.
    do: ["add {old} at n2", wait, read at n3]
    until: answered(n3) and settled
  - say:
      en: Next, n1 will get {more} likes, and Ben will like the post at n3. Before any message arrives, Ben reads at n3.
      de: Gleich kommen {more} Likes bei n1 an, und Ben gibt bei n3 ein Like. Bevor eine Nachricht ankommt, liest Ben bei n3.
      tr: Birazdan n1’e {more} beğeni gelecek, Ben de gönderiyi n3’te beğenecek. Ben, hiçbir mesaj ulaşmadan n3’ten okuyacak.
    hide-status: yes
    ask:
      form: number
      text:
        en: How many likes will Ben see?
        de: Wie viele Likes sieht Ben?
        tr: Ben kaç beğeni görür?
      answer: read(n3)
      reveal:
        do: [manual on, "n1+{more}>m1", n3+1>m2, read at n3]
        until: answered(n3)
        say:
          en: "n3 answers from its own replica: {old} + 1. The read is stale, because the {more} likes from n1 are still on their way."
          de: "n3 antwortet aus seinem eigenen Replikat: {old} + 1. Das ist veraltet, denn die {more} Likes von n1 sind noch unterwegs."
          tr: "n3 kendi replikasından yanıt verir: {old} + 1. Bu eski bir okumadır, çünkü n1’deki {more} beğeni hâlâ yolda."
  - say:
      en: The link between n1 and n3 breaks, and the messages on it are lost. No more likes come in. Much later, with the link still broken, Ben reads at n3 again.
      de: Die Verbindung zwischen n1 und n3 fällt aus, und ihre Nachrichten gehen verloren. Neue Likes kommen nicht. Viel später liest Ben wieder bei n3. Die Verbindung ist noch immer getrennt.
      tr: n1 ile n3 arasındaki bağlantı kopuyor ve üzerindeki mesajlar kayboluyor. Yeni beğeni gelmiyor. Çok sonra, bağlantı hâlâ kopukken, Ben yine n3’ten okuyor.
    do: [cut n1-n3]
    ask:
      form: number
      text:
        en: How many likes will he see then?
        de: Wie viele Likes sieht er dann?
        tr: O zaman kaç beğeni görür?
      answer: read(n3)
      reveal:
        do: [manual off, wait, read at n3]
        until: settled
        say:
          en: "n2 and n4 passed on what they heard, so n3 has every like: {old} + {more} + 1."
          de: "n2 und n4 haben weitergegeben, was sie gehört haben. Also hat n3 alle Likes: {old} + {more} + 1."
          tr: "n2 ve n4 duyduklarını iletti; böylece n3’te tüm beğeniler var: {old} + {more} + 1."
  - say:
      en: "Each link that a like crosses is one hop. Send gossip the long way round: click links to cut them, until the shortest path from n1 to n3 has 3 hops."
      de: "Jede Verbindung, die ein Like durchläuft, ist ein Hop. Schicke Gossip auf einen Umweg: Trenne Verbindungen per Klick, bis der kürzeste Weg von n1 zu n3 drei Hops hat."
      tr: "Beğeninin geçtiği her bağlantı bir atlamadır. Gossip’i uzun yoldan gönder: n1’den n3’e en kısa yol 3 atlama olana dek bağlantıları tıklayarak kes."
    unlock: [cut, heal]
    turn:
      goal: groups = 1 and hops(n1, n3) = 3
      not-enough: cut n2-n4
      mistakes:
        - when: groups > 1
          says:
            en: Now some servers cannot reach each other at all. Click Heal all to repair every link, and try again.
            de: Jetzt erreichen sich manche Server gar nicht mehr. Klicke auf „Alle verbinden“ und versuche es erneut.
            tr: Artık bazı sunucular birbirine hiç ulaşamıyor. Tüm bağlantılar için “Tümünü onar” düğmesine tıkla ve yeniden dene.
        - when: cut(n2, n4)
          says:
            en: The like must travel between n2 and n4. Click that link again to repair it.
            de: Das Like muss zwischen n2 und n4 reisen. Klicke diese Verbindung erneut an, um sie zu reparieren.
            tr: Beğeni n2 ile n4 arasından geçmeli. Onarmak için o bağlantıya yeniden tıkla.
        - when: not cut(n1, n3)
          says:
            en: A like can go straight from n1 to n3. Cut that link.
            de: Ein Like kann direkt von n1 zu n3 gelangen. Trenne diese Verbindung.
            tr: Beğeni n1’den n3’e doğrudan gidebiliyor. O bağlantıyı kes.
      hints:
        - en: Choose one path from n1 to n3 that visits all four servers.
          de: Wähle einen Weg von n1 zu n3, der alle vier Server besucht.
          tr: n1’den n3’e, dört sunucuya da uğrayan bir yol seç.
        - en: Keep the path n1, n2, n4, n3, and cut every shortcut.
          de: Behalte den Weg n1, n2, n4, n3 und trenne jede Abkürzung.
          tr: n1, n2, n4, n3 yolunu koru ve tüm kestirmeleri kes.
        - en: Click Heal all. Then cut n1–n3, n1–n4 and n2–n3.
          de: Klicke auf „Alle verbinden“. Trenne dann n1–n3, n1–n4 und n2–n3.
          tr: "“Tümünü onar” düğmesine tıkla. Sonra n1–n3, n1–n4 ve n2–n3 bağlantılarını kes."
      solution: [heal everything, "cut n1-n3, n1-n4, n2-n3"]
  - say:
      en: Click + on n1 to like the post, and follow the like to n3. One path is enough, but each hop takes time. Until the like arrives, Ben’s reads are stale.
      de: Klicke bei n1 auf + und verfolge dein Like bis zu n3. Ein Weg genügt, aber jeder Hop braucht Zeit. Bis das Like ankommt, liest Ben einen veralteten Stand.
      tr: Gönderiyi beğenmek için n1’de + düğmesine tıkla ve beğeniyi n3’e dek izle. Tek yol yeter, ama her atlama zaman alır. Beğeni ulaşana dek Ben’in okumaları eski kalır.
    unlock: [plus-minus]
terms:
  - term: {en: Replica, de: Replikat, tr: Replika}
    definition:
      en: One server’s copy of the shared data.
      de: Die Kopie der gemeinsamen Daten auf einem Server.
      tr: Ortak verinin bir sunucudaki kopyası.
  - term: {en: Stale read, de: Veraltetes Lesen, tr: Eski okuma}
    definition:
      en: A read that misses an update which a server has already accepted.
      de: Ein Lesezugriff, dem ein Update fehlt, das ein Server schon angenommen hat.
      tr: Bir sunucunun önceden kabul ettiği bir güncellemeyi içermeyen okuma.
  - term: {en: Gossip, de: Gossip, tr: Gossip}
    definition:
      en: Servers pass on the updates that they hear of, so an update can take any path.
      de: Server geben weiter, von welchen Updates sie hören. So kann ein Update jeden Weg nehmen.
      tr: Sunucular duydukları güncellemeleri iletir; böylece güncelleme her yoldan gidebilir.
  - term: {en: Eventual consistency, de: Eventual Consistency, tr: Nihai tutarlılık}
    definition:
      en: "If updates stop and messages get through, all replicas converge: they come to agree."
      de: "Bleiben neue Updates aus und kommen Nachrichten an, konvergieren alle Replikate: Sie stimmen schließlich überein."
      tr: Güncellemeler durur ve mesajlar ulaşırsa tüm replikalar yakınsar, yani sonunda aynı olur.
exam:
  question:
    en: Define eventual consistency. What does it not promise?
    de: Definiere Eventual Consistency. Was verspricht sie nicht?
    tr: Nihai tutarlılığı tanımla. Neyi garanti etmez?
  answer:
    en: If updates stop and messages get through, all replicas converge. It sets no time limit, and until then a read may be stale.
    de: Bleiben neue Updates aus und kommen Nachrichten an, konvergieren alle Replikate. Eine Frist gibt es nicht, und bis dahin darf man einen veralteten Stand lesen.
    tr: Güncellemeler durur ve mesajlar ulaşırsa tüm replikalar yakınsar. Süre sınırı yoktur ve o zamana dek okumalar eski olabilir.
reference: Vogels, “Eventually Consistent”, Communications of the ACM, 2009
claims:
  - id: everyone-knows
    says:
      en: Every server ends up with every like.
      de: Am Ende hat jeder Server alle Likes.
      tr: Sonunda her sunucuda tüm beğeniler bulunur.
    holds: value(every) = total and lost = 0
wrong:
  - {rule: versioned, fails: everyone-knows}
