<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Illuminate\Contracts\Encryption\DecryptException;
use Illuminate\Support\Facades\Crypt;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Progress;
use WeakMap;

/**
 * What pogod keeps as the message of a progress. That of an encrypted job is encrypted.
 *
 * @internal
 */
final class ProgressMessage
{
    private const PREFIX = 'encrypted: ';

    /** With Laravel's encryption, these still fit into the 1,024 bytes of a message. */
    private const MOST_BYTES_TO_ENCRYPT = 400;

    /** @var WeakMap<CurrentJob, array{string, string}>|null a job's last message in both forms; a new one is urgent */
    private static ?WeakMap $last = null;

    /** @param object|null $job the driver's */
    public static function toKeep(?object $job, string $message): string
    {
        $isSecret = $message !== '' && EncryptedResults::areNeededBy($job);

        // A message may come from a visitor, and must not pass for an encrypted one.
        if (!$job instanceof CurrentJob || !($isSecret || str_starts_with($message, self::PREFIX))) {
            return $message;
        }

        self::$last ??= new WeakMap();
        // @mago-expect analysis:invalid-destructuring-source the map has only pairs
        [$plain, $sealed] = self::$last[$job] ?? ['', ''];
        if ($plain !== $message) {
            $text = mb_strcut(mb_scrub($message, 'UTF-8'), 0, self::MOST_BYTES_TO_ENCRYPT, 'UTF-8');
            $sealed = self::PREFIX . Crypt::encrypt($text, serialize: false);
            self::$last[$job] = [$message, $sealed];
        }

        return $sealed;
    }

    /** The progress for the application, of that which pogod has given. */
    public static function open(?Progress $kept): ?Progress
    {
        if ($kept === null || !str_starts_with($kept->message, self::PREFIX)) {
            return $kept;
        }

        try {
            $message = Crypt::decrypt(substr($kept->message, strlen(self::PREFIX)), unserialize: false);
        } catch (DecryptException) { // this package has not written it
            return $kept;
        }

        return new Progress($kept->done, $kept->total, $message);
    }
}
