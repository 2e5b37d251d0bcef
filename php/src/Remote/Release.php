<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Settings\Setting;

/**
 * The release of the application that this process has loaded.
 *
 * @internal
 */
final class Release
{
    private const MOST_BYTES = 255;

    /** POGOD_RELEASE, from a framework whose cached configuration hides .env. */
    public static mixed $configured = null;

    /** @var array{release?: string}|null */
    private static ?array $members = null;

    /**
     * POGOD_RELEASE: what a remote worker calls its release, in up to 255 bytes. The default is the application's real
     * directory.
     *
     * @return array{release?: string} for a call that asks for a job; empty if a node would refuse the directory's name
     *
     * @throws PollFailed
     */
    public static function members(): array
    {
        if (self::$members !== null) {
            return self::$members;
        }

        $given = Setting::of(is_scalar(self::$configured) ? (string) self::$configured : null, 'POGOD_RELEASE');
        $name = $given ?? self::directory();
        $isValid = strlen($name) <= self::MOST_BYTES && preg_match('/^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+$/Du', $name) === 1;
        if (!$isValid && $given !== null) {
            $rule = 'must be at most ' . self::MOST_BYTES . ' bytes of UTF-8, without control characters';

            throw new PollFailed("POGOD_RELEASE $rule", isPermanent: true);
        }

        return self::$members = $isValid ? ['release' => $name] : [];
    }

    /** The script's project. PHP has resolved its links when it loaded it, and they may lead elsewhere by now. */
    private static function directory(): string
    {
        $own = dirname(get_included_files()[0]);
        for ($at = $own; $at !== dirname($at); $at = dirname($at)) {
            if (@is_file("$at/composer.json") || @is_file("$at/vendor/autoload.php")) {
                return $at;
            }
        }

        return $own;
    }
}
