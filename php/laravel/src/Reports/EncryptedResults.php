<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Illuminate\Support\Facades\Crypt;
use Pogod\Answers\Limits;
use Pogod\Attempts\Value;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\RawPayload;

/**
 * The results and signals of an encrypted job. Plain ones are read too: earlier releases have stored them, and a sender
 * of a signal may lack the key.
 *
 * @internal
 */
final class EncryptedResults
{
    public const MEMBER = 'pogodEncrypted';

    /** The JSON that pogod is to keep for that of a value. */
    public static function seal(string $json): string
    {
        return Value::encode([self::MEMBER => Crypt::encrypt($json, serialize: false)]);
    }

    /** The value for a decoded one that pogod has kept, encrypted or not. */
    public static function open(mixed $kept): mixed
    {
        $isSealed = is_array($kept) && array_keys($kept) === [self::MEMBER] && self::isCiphertext($kept[self::MEMBER]);

        return $isSealed ? Value::decode(Crypt::decrypt($kept[self::MEMBER], unserialize: false)) : $kept;
    }

    /** Whether this application has encrypted a text. */
    public static function isOfOwnKey(mixed $text): bool
    {
        return self::isCiphertext($text)
            && rescue(static fn (): bool => Crypt::decrypt($text, unserialize: false) !== null, false, report: false);
    }

    /** A value may come from a visitor. If it begins like an encrypted one, it must be sealed too. */
    public static function looksSealed(string $json): bool
    {
        return str_starts_with($json, '{"' . self::MEMBER . '":');
    }

    /** @param object|null $job the driver's */
    public static function areNeededBy(?object $job): bool
    {
        return $job instanceof CurrentJob && RawPayload::isEncrypted($job->payload());
    }

    /** Whether a job that is dispatched now is a child of an encrypted job, with which its result is stored. */
    public static function areNeededByChild(): bool
    {
        return ChildMark::isPushing() && self::areNeededBy(Caller::outermost(CurrentJob::class));
    }

    /** Tells the senders of signals, who know only a class and a key, that its jobs may inherit encryption. */
    public static function noteHeir(string $class): void
    {
        Node::store()->set(self::keyOfHeir($class), '1');
    }

    public static function isHeir(string $class): bool
    {
        return Node::store()->get(self::keyOfHeir($class)) !== null;
    }

    private static function keyOfHeir(string $class): string
    {
        return Limits::name("pogod:encrypted-child:$class");
    }

    /** Laravel's is the Base64 of a JSON object that begins with "iv". */
    private static function isCiphertext(mixed $text): bool
    {
        return is_string($text) && str_starts_with($text, 'eyJpdiI6');
    }
}
