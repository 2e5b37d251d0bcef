<?php

declare(strict_types=1);

namespace App;

use DomainException;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;
use LengthException;
use RangeException;

/** Throws three exceptions, and then succeeds. The second's message and the third's trace outgrow any reason. */
final class Erratic implements ShouldQueue
{
    use InteractsWithQueue;

    public int $tries = 4;

    public function handle(): void
    {
        match ($this->attempts()) {
            1 => throw new DomainException('<b>first</b>'),
            2 => throw new LengthException('second ' . str_repeat('ö', 10_000), 0, new DomainException('a cause')),
            3 => $this->deepInVendorCode()(RangeException::class, 'third'),
            default => null,
        };
    }

    private function deepInVendorCode(): callable
    {
        @mkdir($directory = storage_path('vendor'));
        file_put_contents("$directory/deep.php", '<?php return $f = function ($class, $text, $n = 200) use (&$f) {
            $n > 0 ? $f($class, $text, $n - 1) : throw new $class($text);
        };');

        return require "$directory/deep.php";
    }
}
