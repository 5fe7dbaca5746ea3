package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;
import static hearsay.ui.lesson.PageParts.link;

import hearsay.base.text.Texts;
import hearsay.ui.model.lesson.ClassVotes;
import hearsay.ui.model.lesson.PhoneAccess;
import hearsay.ui.model.message.AddressWarning;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/// The view for voting by phone: the voting URL, its QR code and the teacher's controls.
record PhonesView(ClassVotes votes) {
  private static final Texts TEXTS = Texts.of(PhonesView.class);

  /// Returns a view of the voting URL and its QR code, or empty while phone voting is off.
  Optional<Region> invitation() {
    return votes.stateProperty().get().phones() instanceof PhoneAccess.Open open
        ? Optional.of(invitation(open.url()))
        : Optional.empty();
  }

  private Region invitation(URI url) {
    var address = label(url.getAuthority(), "phone-address");
    address.setId("phoneAddress");
    address.setMinWidth(Region.USE_PREF_SIZE);
    // Upper case gives a QR code with fewer, larger modules, and the URL still works.
    var code = QrCodeView.of(url.toString().toUpperCase(Locale.ROOT));
    var invitation = new VBox(address, code, label(TEXTS.get("phones.open"), "quiet"), refused());
    invitation.getStyleClass().add("phones");
    return invitation;
  }

  Region settings() {
    return switch (votes.stateProperty().get().phones()) {
      case PhoneAccess.Off _ -> enableLink("phones.call");
      case PhoneAccess.Opening _ -> label(TEXTS.get("phones.opening"), "quiet");
      case PhoneAccess.NoNetwork _ ->
          new VBox(label(TEXTS.get("phones.none"), "quiet"), enableLink("phones.retry"));
      case PhoneAccess.Failed(var reason) ->
          new VBox(label(TEXTS.get("phones.failed", reason), "quiet"), enableLink("phones.retry"));
      case PhoneAccess.Open open -> {
        var settings =
            new VBox(link("phonesDismiss", TEXTS.get("phones.dismiss"), votes::disablePhones));
        if (open.choices().size() > 1) {
          settings.getChildren().addFirst(choice(open));
        }
        open.omittedRoute()
            .map(route -> label(AddressWarning.text(open.at(), route), "quiet"))
            .ifPresent(settings.getChildren()::addFirst);
        yield settings;
      }
    };
  }

  private Button enableLink(String key) {
    return link("phonesCall", TEXTS.get(key), () -> votes.enablePhones(null));
  }

  /// Creates the address selector for a machine that is on several networks.
  private ComboBox<InetAddress> choice(PhoneAccess.Open open) {
    var box = new ComboBox<InetAddress>();
    box.setId("phoneNetwork");
    box.setAccessibleText(TEXTS.get("phones.network"));
    box.getItems().setAll(open.choices());
    box.setValue(open.at());
    box.setConverter(
        new StringConverter<>() {
          @Override
          public String toString(InetAddress address) {
            return TEXTS.get("phones.at", address.getHostAddress());
          }

          @Override
          public InetAddress fromString(String text) {
            return InetAddress.ofLiteral(text);
          }
        });
    box.valueProperty().addListener((property, before, now) -> votes.enablePhones(now));
    return box;
  }

  private Label refused() {
    var label = label("", "quiet");
    var count = votes.refusedProperty();
    var text =
        Bindings.createStringBinding(
            () -> count.get() == 0 ? "" : TEXTS.get("phones.refused", count.get()), count);
    label.textProperty().bind(text);
    label.managedProperty().bind(label.textProperty().isNotEmpty());
    return label;
  }
}
