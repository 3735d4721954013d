package org.apache.ratis.server.impl;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/** Sets the object through which Ratis stores its term and its vote. Ratis has an interface for that object, but no setting. */
public final class VoteStorage {
    private VoteStorage() {}

    /** Call it before the division starts. It throws, and so fails the start, if Ratis does not use the file afterwards. */
    @SuppressWarnings("unchecked") // Ratis reads the reference only through the interface
    public static void set(RaftStorage storage, RaftStorageMetadataFile file) {
        ((AtomicReference<Object>) field(field(storage, "metaFile"), "ref")).set(file);
        if (!file.equals(storage.getMetadataFile())) {
            throw new IllegalStateException("Ratis does not use the router's vote file");
        }
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + owner.getClass().getName() + "." + name, e);
        }
    }
}
