package io.usher.core.state.table;

import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The latest rotation of the site's CAs, and who has renewed in its present phase. */
public final class RotationTable implements Rotations {

    private Optional<Rotation> latest = Optional.empty();
    private final SortedSet<String> renewed = new TreeSet<>();

    public void restore(RotationImage image) {
        latest = image.latest();
        renewed.clear();
        image.renewed().forEach(this::add);
    }

    public RotationImage image() {
        return new RotationImage(latest, renewed.stream().map(RenewedKey::new).toList());
    }

    public void put(Rotation rotation) {
        latest = Optional.of(rotation);
        renewed.clear();
    }

    public void add(RenewedKey key) {
        renewed.add(key.keySha256());
    }

    @Override
    public Optional<Rotation> latest() {
        return latest;
    }

    @Override
    public boolean hasRenewed(String keySha256) {
        return renewed.contains(keySha256);
    }
}
