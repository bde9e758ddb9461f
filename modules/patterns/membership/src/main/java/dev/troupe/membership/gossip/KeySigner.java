package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.WallClock;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureException;
import java.util.Collections;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * Signs with a key ring, using HMAC-SHA256 (RFC 2104) or Ed25519 (RFC 8032). Both are
 * deterministic.
 */
record KeySigner(KeyRing keys, WallClock wall) implements Signer {

  private static final String ED25519 = "Ed25519";
  private static final String HMAC = "HmacSHA256";

  /** Returns this signer, if other members would accept its signatures. */
  KeySigner checkedFor(NodeId self) {
    byte[] trial = new byte[1];
    Optional<Refusal> refusal = check(self, trial, sign(trial));
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(
          "other members would reject the signatures of %s (%s, %s): add its key to the accepted keys of %s"
              .formatted(self, refusal.get(), keys, self));
    }
    return this;
  }

  @Override
  public boolean seals() {
    return keys.seals();
  }

  @Override
  public boolean signs() {
    return keys.signs();
  }

  @Override
  public Signature sign(byte[] statement) {
    long at = today();
    return switch (keys) {
      case KeyRing.Unsigned none -> Signature.NONE;
      case KeyRing.Shared(var use, var accepted) ->
          new Signature(use, at, mac(accepted.get(use), Statement.dated(statement, use, at)));
      case KeyRing.PerNode(var use, var own, var accepted) ->
          new Signature(use, at, sign(own, Statement.dated(statement, use, at)));
    };
  }

  @Override
  public Optional<Refusal> check(NodeId author, byte[] statement, Signature signature) {
    if (seals() && signature.isNone()) {
      return Optional.of(Refusal.UNSIGNED);
    }
    byte[] signed = Statement.dated(statement, signature.key(), signature.at());
    return switch (keys) {
      case KeyRing.Unsigned none -> Optional.empty();
      case KeyRing.Shared(var use, var accepted) -> {
        SecretKey key = accepted.get(signature.key());
        yield key == null
            ? Optional.of(Refusal.UNKNOWN_KEY)
            : badUnless(MessageDigest.isEqual(mac(key, signed), signature.bytes()));
      }
      case KeyRing.PerNode(var use, var own, var accepted) -> {
        PublicKey key =
            accepted.getOrDefault(author, Collections.emptySortedMap()).get(signature.key());
        yield key == null
            ? Optional.of(Refusal.UNKNOWN_KEY)
            : badUnless(verify(key, signed, signature.bytes()));
      }
    };
  }

  @Override
  public long today() {
    return wall.now().toEpochMilli();
  }

  private static Optional<Refusal> badUnless(boolean good) {
    return good ? Optional.empty() : Optional.of(Refusal.BAD_SIGNATURE);
  }

  private static byte[] mac(SecretKey key, byte[] text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(key);
      return mac.doFinal(text);
    } catch (GeneralSecurityException e) {
      throw cannot(HMAC, e);
    }
  }

  private static byte[] sign(PrivateKey key, byte[] text) {
    try {
      var signature = java.security.Signature.getInstance(ED25519);
      signature.initSign(key);
      signature.update(text);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw cannot(ED25519, e);
    }
  }

  private static boolean verify(PublicKey key, byte[] text, byte[] signed) {
    try {
      var signature = java.security.Signature.getInstance(ED25519);
      signature.initVerify(key);
      signature.update(text);
      return signature.verify(signed);
    } catch (SignatureException e) {
      return false; // malformed signature
    } catch (GeneralSecurityException e) {
      throw cannot(ED25519, e);
    }
  }

  /** Every Java platform must provide both algorithms. */
  private static IllegalStateException cannot(String algorithm, GeneralSecurityException e) {
    return new IllegalStateException(
        algorithm + " does not work with these keys on this JVM: " + e.getMessage(), e);
  }
}
