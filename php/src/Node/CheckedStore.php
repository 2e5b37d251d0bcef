<?php

declare(strict_types=1);

namespace Pogod\Node;

use Closure;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use RuntimeException;
use Throwable;

/**
 * The node's locks and values. False or null says that a condition does not hold. Every failure is thrown: taken for
 * "held" or "missing", it would drop a unique job.
 *
 * @internal
 */
final class CheckedStore
{
    /**
     * @param class-string<Throwable>        $exception
     * @param (Closure(string): string)|null $nameOf    makes pogod's name of the caller's
     */
    public function __construct(
        private readonly Gateway $node,
        private readonly string $exception = RuntimeException::class,
        private readonly ?Closure $nameOf = null,
    ) {
    }

    /**
     * @param array<string, mixed> $options
     *
     * @return array<string, mixed> with `ok`, `tied` and `expires_in`
     */
    public function acquire(string $name, string $owner, float $ttl, array $options = []): array
    {
        return $this->check('take the lock', $this->node->lockAcquire(...), $name, $owner, $ttl, $options);
    }

    public function release(string $name, string $owner): bool
    {
        return $this->check('release the lock', $this->node->lockRelease(...), $name, $owner)['ok'];
    }

    public function forceRelease(string $name): bool
    {
        return $this->check('release the lock', $this->node->lockForceRelease(...), $name)['ok'];
    }

    public function refresh(string $name, string $owner, float $ttl): bool
    {
        return $this->check('refresh the lock', $this->node->lockRefresh(...), $name, $owner, $ttl)['ok'];
    }

    public function ownerOf(string $name): ?string
    {
        return $this->check('read the lock', $this->node->lockGet(...), $name)['lock']['owner'] ?? null;
    }

    /** @return array<string, mixed> with `owner`, `marked`, `restored_at` and `with_push` */
    public function look(string $name, string $marks): array
    {
        return $this->check('read the lock', $this->node->lockLook(...), $name, $this->name($marks));
    }

    public function get(string $key): ?string
    {
        return $this->check('read', $this->node->kvGet(...), $key)['value'] ?? null;
    }

    public function set(string $key, string $value, float $ttl = 0.0): bool
    {
        return $this->check('store', $this->node->kvSet(...), $key, $value, $ttl)['ok'];
    }

    /**
     * @param list<string> $keys
     *
     * @return list<string|null> in their order
     */
    public function getMany(array $keys): array
    {
        $values = [];
        while (count($values) < count($keys)) {
            $names = array_map($this->name(...), array_slice($keys, count($values), Limits::MOST_KEYS));
            $answer = $this->node->kvGetMany($names)->expect("read [$names[0]] and others", $this->exception);
            array_push($values, ...$answer['values']);
        }

        return $values;
    }

    /**
     * Takes one commit, unless the values are too many for a call.
     *
     * @param array<string> $values by their keys
     */
    public function setMany(array $values, float $ttl): void
    {
        foreach (self::portions($values) as $some) {
            $names = array_map($this->name(...), array_keys($some));
            $this->node->kvSetMany($names, $some, $ttl)->expect("store [$names[0]] and others", $this->exception);
        }
    }

    public function add(string $key, string $value, float $ttl): bool
    {
        return $this->check('store', $this->node->kvAdd(...), $key, $value, $ttl)['ok'];
    }

    /** @return array<string, mixed> with `ok`, `count` and `expires_in` */
    public function increment(string $key, int $by = 1, float $ttl = 0.0, ?int $limit = null): array
    {
        return $this->check('increment', $this->node->kvIncrement(...), $key, $by, $ttl, $limit);
    }

    public function extend(string $key, float $ttl, ?string $expected = null): bool
    {
        return $this->check('extend', $this->node->kvExtend(...), $key, $ttl, $expected)['ok'];
    }

    public function delete(string $key, ?string $expected = null): bool
    {
        return $this->check('delete', $this->node->kvDelete(...), $key, $expected)['ok'];
    }

    public function clear(string $prefix): bool
    {
        return $this->check('clear', $this->node->kvClear(...), $prefix)['ok'];
    }

    /**
     * @param array<string> $values
     *
     * @return iterable<non-empty-array<string>>
     */
    private static function portions(array $values): iterable
    {
        $lengths = array_map(strlen(...), $values);
        arsort($lengths); // so a value that is too large is refused before any other is stored

        [$some, $bytes] = [[], 0];
        foreach ($lengths as $key => $length) {
            $bytes += $length;
            if ($some !== [] && ($bytes > Limits::MOST_BYTES_OF_VALUES || count($some) === Limits::MOST_KEYS)) {
                yield $some;
                [$some, $bytes] = [[], $length];
            }
            $some[$key] = $values[$key];
        }
        if ($some !== []) {
            yield $some;
        }
    }

    private function name(string|int $name): string
    {
        return $this->nameOf?->__invoke((string) $name) ?? (string) $name;
    }

    /** @return array<string, mixed> */
    private function check(string $what, Closure $call, string $name, mixed ...$arguments): array
    {
        $name = $this->name($name);

        return $call($name, ...$arguments)->expect("$what [$name]", $this->exception, harmless: Code::UNMET);
    }
}
