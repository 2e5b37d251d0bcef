<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;

/**
 * Rows that share their servers and data. Each way and each size gets new ones, on which the rows run in their order.
 * A row gets the size, and returns a figure of Meter. It must also work without the rows before it.
 */
final class Scene
{
    private const LEAST_SIZE = 8;

    /**
     * @param string                 $interface how its titles begin; Symfony runs in that application, all else in
     *                                          Laravel's
     * @param list<Way>              $ways
     * @param string                 $of        what the size counts, if it has one
     * @param list<int>              $sizes     small, large, and the most that the scale may make of that; or only one
     * @param array<string, Closure> $rows      those that the peer runs too
     * @param array<string, Closure> $alone     those that have no peer; they run first
     * @param bool                   $onTable   the peer is a table in SQLite, so it is the same for all ways
     * @param Closure|null           $fill      makes the data, for the size
     * @param Closure|null           $toml      returns further tables of pogod.toml, for the size
     */
    public function __construct(
        public readonly string $interface,
        public readonly array $ways,
        public readonly string $of = '',
        private readonly array $sizes = [0],
        public readonly array $rows = [],
        public readonly array $alone = [],
        private readonly bool $onTable = false,
        public readonly ?Closure $fill = null,
        public readonly ?Closure $toml = null,
        public readonly array $env = [],
    ) {
    }

    /** @return list<self> */
    public static function all(): array
    {
        return array_merge(...array_map(fn (string $file) => require $file, glob(__DIR__ . '/scenes/*.php')));
    }

    /** @return list<string> the names of the rows whose titles match */
    public function chosen(Way $way, string $pattern): array
    {
        $matches = fn (string $row): bool => preg_match($pattern, $this->title($way, $row)) === 1;

        return array_values(array_filter(array_keys($this->alone + $this->rows), $matches));
    }

    public function title(Way $way, string $row): string
    {
        return "$this->interface, $way->value: $row";
    }

    public function peerOf(Way $way): Way
    {
        return $this->onTable ? Way::Peer : $way->redis();
    }

    /** @return list<int> the seed adds up to a quarter to each */
    public function sizes(int $seed, float $scale): array
    {
        $sizes = [$this->sizes[0] * min(1, $scale)];
        if ($scale > 0 && isset($this->sizes[1])) {
            $sizes[] = min($this->sizes[1] * $scale, $this->sizes[2] ?? INF);
        }
        $vary = fn (float $size): float => $size * (1 + crc32(md5("$seed $this->of $size")) / 2 ** 34);

        return array_map(fn (float $size): int => max(self::LEAST_SIZE, (int) $vary($size)), $sizes);
    }
}
