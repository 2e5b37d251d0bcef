<?php

declare(strict_types=1);

namespace Pogod\Native;

/**
 * What a page tells the node about itself. Ask isCounted() first.
 *
 * @internal
 */
final class Page
{
    public static function isCounted(): bool
    {
        return PHP_SAPI === 'frankenphp' && Extension::isOfPogod();
    }

    public static function route(string $pattern): void
    {
        pogo_page_route($pattern);
    }

    public static function error(string $headline): void
    {
        pogo_page_error($headline);
    }

    public static function ignore(): void
    {
        pogo_page_ignore();
    }
}
