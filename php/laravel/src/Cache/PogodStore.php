<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\TaggableStore;
use Pogod\Answers\Limits;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;

/**
 * The cache store "pogod": values and locks in pogod. It answers as Laravel's store for Redis does, so a number comes
 * back as a string. A call that pogod refuses or cannot answer throws PogodException.
 */
final class PogodStore extends TaggableStore implements HasPogodLocks
{
    /** Marks a value that is not UTF-8. No number and no result of serialize() begins like this. */
    private const BINARY = 'base64:';

    /** Seconds for one page of the list of locks. */
    private const LIST_TIMEOUT = 30.0;

    private Names $names;
    private readonly WorkerMarks $signals;

    /** @param list<class-string>|bool|null $classes those that may be unserialized; null for all */
    public function __construct(string $prefix = '', private readonly array|bool|null $classes = null)
    {
        $this->names = new Names($prefix);
        $this->signals = new WorkerMarks();
    }

    public function get(mixed $key): mixed
    {
        $name = $this->names->of($key);
        $read = static fn (): ?string => Node::store()->get($name);

        return $this->decode(WorkerMarks::include($key) ? $this->signals->remember($name, $read) : $read());
    }

    public function put(mixed $key, mixed $value, mixed $seconds): bool
    {
        return Node::store()->set($this->changing($key), self::encode($value), self::seconds($seconds));
    }

    /**
     * @param array<mixed> $keys
     *
     * @return array<mixed>
     */
    public function many(array $keys): array
    {
        $asked = array_filter(array_map(strval(...), $keys), static fn (string $key) => !WorkerMarks::include($key));
        $texts = array_combine($asked, Node::store()->getMany(array_map($this->names->of(...), array_values($asked))));

        $values = [];
        foreach ($keys as $key) {
            $values[$key] = array_key_exists($key, $texts) ? $this->decode($texts[$key]) : $this->get($key);
        }

        return $values;
    }

    /** @param array<mixed> $values */
    public function putMany(array $values, mixed $seconds): bool
    {
        $texts = [];
        foreach ($values as $key => $value) {
            $texts[$this->changing($key)] = self::encode($value);
        }
        Node::store()->setMany($texts, self::seconds($seconds));

        return $values !== [];
    }

    public function add(mixed $key, mixed $value, mixed $seconds): bool
    {
        return Node::store()->add($this->changing($key), self::encode($value), self::seconds($seconds));
    }

    public function forever(mixed $key, mixed $value): bool
    {
        return Node::store()->set($this->changing($key), self::encode($value));
    }

    public function increment(mixed $key, mixed $value = 1): int
    {
        return Node::store()->increment($this->changing($key), (int) $value)['count'];
    }

    public function decrement(mixed $key, mixed $value = 1): int
    {
        return $this->increment($key, -(int) $value);
    }

    public function touch(mixed $key, mixed $seconds): bool
    {
        return Node::store()->extend($this->changing($key), self::seconds($seconds));
    }

    public function forget(mixed $key): bool
    {
        return Node::store()->delete($this->changing($key));
    }

    /** Deletes the values of this prefix, and no lock. */
    public function flush(): bool
    {
        $this->signals->forget();

        return Node::store()->clear($this->names->folder);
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
        $http = Node::gateway()->http(self::LIST_TIMEOUT);
        $cursor = '';

        do {
            $query = http_build_query(['prefix' => $this->names->folder, 'cursor' => $cursor], '', '&');
            $page = $http->read("locks?$query", 'locks')->expect('list the locks', PogodException::class);
            foreach ($page['locks'] as $lock) {
                Node::store()->forceRelease($lock['name']);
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

    /** pogod's name for a key that is about to change. */
    private function changing(mixed $key): string
    {
        if (WorkerMarks::include($key)) {
            $this->signals->forget();
        }

        return $this->names->of($key);
    }

    private static function seconds(mixed $seconds): float
    {
        return Limits::seconds(max(1, (int) $seconds));
    }

    /** Numbers stay plain, so that they can be incremented. */
    private static function encode(mixed $value): string
    {
        if (is_numeric($value) && is_finite((float) $value)) {
            // @mago-expect analysis:falsable-return-statement,invalid-return-statement the number is finite
            return is_float($value) ? json_encode($value) : (string) $value; // a cast would round the float
        }
        $text = serialize($value);

        return preg_match('//u', $text) === 1 ? $text : self::BINARY . base64_encode($text);
    }

    private function decode(?string $text): mixed
    {
        if ($text === null || is_numeric($text)) {
            return $text;
        }
        if (str_starts_with($text, self::BINARY)) {
            $text = base64_decode(substr($text, strlen(self::BINARY)));
        }

        return unserialize($text, ['allowed_classes' => $this->classes ?? true]);
    }
}
