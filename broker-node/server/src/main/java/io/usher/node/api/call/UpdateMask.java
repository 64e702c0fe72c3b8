package io.usher.node.api.call;

import com.google.api.FieldBehavior;
import com.google.api.FieldBehaviorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.usher.node.api.field.FieldChecks;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Which fields of an object an update changes (AIP-134). */
public final class UpdateMask {

    private static final String ALL = "*";
    private static final String FIELD = "update_mask";
    /** Names the version that the caller read, and is no part of the object's contents. */
    private static final String ETAG = "etag";

    private static final Set<FieldBehavior> FIXED =
            EnumSet.of(FieldBehavior.OUTPUT_ONLY, FieldBehavior.IMMUTABLE, FieldBehavior.IDENTIFIER);

    private final Set<String> paths;

    private UpdateMask(Set<String> paths) {
        this.paths = paths;
    }

    /**
     * Reads a mask: empty for every changeable field that is set, "*" for all changeable fields.
     *
     * @param patch the new values
     */
    public static UpdateMask of(FieldChecks checks, FieldMask mask, Message patch) {
        Set<String> mutable = mutableFields(patch.getDescriptorForType());
        List<String> named = mask.getPathsList();
        if (named.size() == 1 && named.get(0).equals(ALL)) {
            return new UpdateMask(mutable);
        }
        Set<String> paths = new TreeSet<>();
        if (named.isEmpty()) {
            for (FieldDescriptor field : patch.getAllFields().keySet()) {
                if (mutable.contains(field.getName())) {
                    paths.add(field.getName());
                }
            }
        }
        for (String path : named) {
            if (mutable.contains(path)) {
                paths.add(path);
            } else {
                checks.violate(FIELD, "must name fields out of " + mutable + ", found '" + path + "'");
            }
        }
        return new UpdateMask(paths);
    }

    /** The fields of an object that callers may change, as its message in the API declares them. */
    private static Set<String> mutableFields(Descriptor object) {
        return object.getFields().stream()
                .filter(field ->
                        Collections.disjoint(field.getOptions().getExtension(FieldBehaviorProto.fieldBehavior), FIXED))
                .map(FieldDescriptor::getName)
                .filter(name -> !name.equals(ETAG))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a field is to be changed. */
    public boolean names(String path) {
        return paths.contains(path);
    }

    /**
     * Returns the present object with the masked fields as in the patch; a masked field that the patch lacks is
     * cleared.
     */
    public <M extends Message> M apply(M present, M patch) {
        Message.Builder merged = present.toBuilder();
        for (FieldDescriptor field : present.getDescriptorForType().getFields()) {
            if (paths.contains(field.getName())) {
                copy(field, patch, merged);
            }
        }
        @SuppressWarnings("unchecked") // a builder of M builds an M
        M result = (M) merged.build();
        return result;
    }

    private static void copy(FieldDescriptor field, Message from, Message.Builder to) {
        boolean set = field.isRepeated() ? from.getRepeatedFieldCount(field) > 0 : from.hasField(field);
        if (set) {
            to.setField(field, from.getField(field));
        } else {
            to.clearField(field);
        }
    }
}
