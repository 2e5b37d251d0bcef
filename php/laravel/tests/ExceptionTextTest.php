<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Exception;
use PHPUnit\Framework\TestCase;
use Pogod\Laravel\Payload\ExceptionText;
use ReflectionProperty;
use RuntimeException;

final class ExceptionTextTest extends TestCase
{
    public function testAShortenedHeadlineKeepsItsWholePlace(): void
    {
        $file = '/var/www/html/vendor/laravel/framework/src/Illuminate/Database/Connection.php';

        foreach (range(0, 900, 9) as $length) {
            $e = null;
            foreach ([1, 2, 3] as $count) {
                $e = new RuntimeException(str_repeat('ö', $length), 0, $e);
                (new ReflectionProperty(Exception::class, 'file'))->setValue($e, $file);
                $text = ExceptionText::of($e, 850);

                $this->assertLessThanOrEqual(850, strlen($text));
                $this->assertSame($count, substr_count($text, " in $file:{$e->getLine()}\nStack trace:"), $text);
            }
        }
    }
}
