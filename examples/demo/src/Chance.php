<?php

declare(strict_types=1);

namespace Shop;

/** Invents the shop's customers, products and bad luck. */
final class Chance
{
    public static function percent(float $percent): bool
    {
        return mt_rand() / mt_getrandmax() * 100 < $percent;
    }

    /**
     * @template T
     * @param non-empty-list<T> $choices
     * @return T
     */
    public static function oneOf(array $choices): mixed
    {
        return $choices[array_rand($choices)];
    }

    /** Takes about so long, and now and then three times as long. */
    public static function work(int $milliseconds): void
    {
        usleep($milliseconds * mt_rand(600, 1400) * (self::percent(7) ? 3 : 1));
    }

    /** @return array{id: int, name: string, email: string} */
    public static function customer(): array
    {
        $first = ['Ada', 'Bruno', 'Chloe', 'Dev', 'Elif', 'Femi', 'Greta', 'Hiro', 'Ines', 'Jonas', 'Kavya'];
        $last = ['Silva', 'Okafor', 'Martin', 'Novak', 'Tanaka', 'Iyer', 'Berg', 'Rossi', 'Kaya'];
        $id = mt_rand(1000, 1400);
        $name = $first[$id % count($first)] . ' ' . $last[$id % count($last)];

        return ['id' => $id, 'name' => $name, 'email' => strtolower(strtr($name, ' ', '.')) . '@example.org'];
    }

    /** @return array{sku: string, title: string, cents: int} */
    public static function product(): array
    {
        $titles = ['Enamel mug', 'Linen apron', 'Cast iron pan', 'Olive wood board', 'Crème brûlée set', 'Tea towel'];
        $number = mt_rand(100, 699);

        return ['sku' => "SKU-$number", 'title' => $titles[$number % count($titles)], 'cents' => 590 + $number * 10];
    }
}
