<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\TestCase;
use Pogod\Attempts\Trace;
use RuntimeException;

final class TraceTest extends TestCase
{
    public function testEveryCutKeepsWholeLinesAndTheApplicationsCall(): void
    {
        $own = "\n#22 /app/Job.php(7): Client->send()\n#23 /app/vendor/b.php(1): App\\Job->handle()";
        $trace = "\nStack trace:" . str_repeat("\n#0 /app/vendor/a.php(1): f()", 20)
            . "\n#20 /opt/linked/src/Steps.php(3): g()\n#21 /app/vendor/a.php(1): Pogod\\Steps->step()"
            . "$own\n#24 /app/artisan.php(2): h()\n#25 {main}";

        foreach (range(0, strlen($trace)) as $bytes) {
            $cut = Trace::cut($trace, $bytes);
            $this->assertLessThanOrEqual($bytes, strlen($cut));
            $this->assertSame([], array_diff(explode("\n", $cut), explode("\n", $trace)));
            $this->assertSame((int) ($bytes >= strlen("\nStack trace:$own")), substr_count($cut, $own), $cut);
        }
    }

    public function testManyLongCausesLeaveRoomForTheTrace(): void
    {
        $e = null;
        foreach (range(1, 100) as $i) {
            $e = new RuntimeException("$i " . str_repeat("x\xff", 10_000), 0, $e);
        }

        $text = Trace::of($e);
        $this->assertLessThan(8 << 10, strlen($text));
        $this->assertMatchesRegularExpression('/^RuntimeException: 100 [x?]+ in \S+\nCaused by \S+ 99 x/', $text);
        $this->assertStringContainsString("\nStack trace:\n#0 ", $text);
    }
}
