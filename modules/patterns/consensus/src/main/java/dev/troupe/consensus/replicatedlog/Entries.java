package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a list of entries that is serialized in the compact format of {@link EntriesCodec}. */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonSerialize(using = EntriesCodec.Writer.class)
@JsonDeserialize(using = EntriesCodec.Reader.class)
@interface Entries {}
