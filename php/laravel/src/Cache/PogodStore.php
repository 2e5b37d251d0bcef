<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\RetrievesMultipleKeys;
use Illuminate\Cache\TaggableStore;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Http;

/**
 * The cache store "pogod": values and locks in pogod. It answers as Laravel's store for Redis does, so a number comes
 * back as a string. A call that pogod refuses or cannot answer throws PogodException.
 */
final class PogodStore extends TaggableStore implements HasPogodLocks
{
    use RetrievesMultipleKeys;

    /** Marks a value that is not UTF-8. No number and no result of serialize() begins like this. */
    private const BINARY = 'base64:';

    /** Seconds for one page of the list of locks. */
    private const LIST_TIMEOUT = 30.0;

    private Names $names;
    private readonly Signals $signals;

    /** @param list<class-string>|bool|null $classes those that may be unserialized; null for all */
    public function __construct(string $prefix = '', private readonly array|bool|null $classes = null)
    {
        $this->names = new Names($prefix);
        $this->signals = new Signals();
    }

    public function get(mixed $key): mixed
    {
        $name = $this->names->of($key);
        $read = static fn (): ?string => Call::make('read', 'kv_get', $name)['value'] ?? null;
        $text = Signals::include($key) ? $this->signals->remember($name, $read) : $read();

        return $text === null ? null : $this->decode($text);
    }

    public function put(mixed $key, mixed $value, mixed $seconds): bool
    {
        return $this->change('store', 'kv_set', $key, self::encode($value), self::seconds($seconds))['ok'];
    }

    public function add(mixed $key, mixed $value, mixed $seconds): bool
    {
        return $this->change('store', 'kv_add', $key, self::encode($value), self::seconds($seconds))['ok'];
    }

    public function forever(mixed $key, mixed $value): bool
    {
        return $this->change('store', 'kv_set', $key, self::encode($value))['ok'];
    }

    public function increment(mixed $key, mixed $value = 1): int
    {
        return $this->change('increment', 'kv_increment', $key, (int) $value)['count'];
    }

    public function decrement(mixed $key, mixed $value = 1): int
    {
        return $this->increment($key, -(int) $value);
    }

    public function touch(mixed $key, mixed $seconds): bool
    {
        return $this->change('extend', 'kv_extend', $key, self::seconds($seconds))['ok'];
    }

    public function forget(mixed $key): bool
    {
        return $this->change('delete', 'kv_delete', $key)['ok'];
    }

    /** Deletes the values of this prefix, and no lock. */
    public function flush(): bool
    {
        $this->signals->forget();

        return Call::make('clear', 'kv_clear', $this->names->folder)['ok'];
    }

    public function getPrefix(): string
    {
        return $this->names->prefix;
    }

    public function setPrefix(?string $prefix): void
    {
        $this->names = new Names((string) $prefix);
    }

    public function lock(mixed $name, mixed $seconds = 0, mixed $owner = null): PogodLock
    {
        return new PogodLock($this->names, $name, $seconds, $owner);
    }

    public function restoreLock(mixed $name, mixed $owner): PogodLock
    {
        return $this->lock($name, 0, $owner);
    }

    /** Frees the locks of this prefix. Only HTTP can list them. */
    public function flushLocks(): bool
    {
        $http = new Http(WithoutExtension::api(self::LIST_TIMEOUT));
        $cursor = '';

        do {
            $page = $http->locks($this->names->folder, $cursor)->expect('list the locks', PogodException::class);
            foreach ($page['locks'] as $lock) {
                Call::make('release the lock', 'lock_force_release', $lock['name']);
            }
            $cursor = $page['cursor'];
        } while ($cursor !== '');

        return true;
    }

    public function hasSeparateLockStore(): bool
    {
        return true;
    }

    /** @internal */
    public function counters(): Counters
    {
        return new Counters(fn (string $key): string => $this->names->of($key));
    }

    /** @return array<string, mixed> */
    private function change(string $what, string $function, mixed $key, mixed ...$arguments): array
    {
        if (Signals::include($key)) {
            $this->signals->forget();
        }

        return Call::make($what, $function, $this->names->of($key), ...$arguments);
    }

    private static function seconds(mixed $seconds): float
    {
        return Call::seconds(max(1, (int) $seconds));
    }

    /** Numbers stay plain, so that they can be incremented. */
    private static function encode(mixed $value): string
    {
        if (is_numeric($value) && is_finite((float) $value)) {
            return is_float($value) ? json_encode($value) : (string) $value; // a cast would round the float
        }
        $text = serialize($value);

        return preg_match('//u', $text) === 1 ? $text : self::BINARY . base64_encode($text);
    }

    private function decode(string $text): mixed
    {
        if (is_numeric($text)) {
            return $text;
        }
        if (str_starts_with($text, self::BINARY)) {
            $text = base64_decode(substr($text, strlen(self::BINARY)));
        }

        return unserialize($text, ['allowed_classes' => $this->classes ?? true]);
    }
}
