package hearsay.ui.model.lesson;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;

/// The status of the server that receives votes from phones.
public sealed interface PhoneAccess {
  PhoneAccess OFF = new Off();

  record Off() implements PhoneAccess {}

  record Opening() implements PhoneAccess {}

  /// The status when the server is listening on `at`, one of the local addresses in `choices`.
  record Open(URI url, InetAddress at, List<InetAddress> choices) implements PhoneAccess {
    public Open {
      choices = List.copyOf(choices);
    }
  }

  /// The status when this machine is not connected to a local network.
  record NoNetwork() implements PhoneAccess {}

  /// The status when the server failed to start. `reason` is a message for the user.
  record Failed(String reason) implements PhoneAccess {}
}
