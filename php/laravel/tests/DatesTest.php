<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use DateTimeImmutable;
use PHPUnit\Framework\TestCase;
use Pogod\Laravel\Schedule\Dates;

/** A scheduled task keeps its key while the time in its command changes. */
final class DatesTest extends TestCase
{
    public function testEachFormLeavesTheSameAtAnyTime(): void
    {
        $forms = ['Y-m-d H:i:s.u' => ' ', 'c' => 'T+', 'd/m/Y H:i' => ' '] + array_fill_keys([
            'Y-m-d', 'Y-m', 'U', 'YmdHis', 'Y-m-d_H-i-s', 'Y-m-d-H-i', 'Ymd_His', 'Ymd\THi', 'Y_m_d_His', 'Y/n/j',
            'd-m-Y_H.i.s', 'd.m.Y', 'd-M-Y', 'F-j-Y_g-ia', 'Y-m-d_H', 'Y-m-d H\hi', 'y-m-d_H-i-s', 'H-i-s',
        ], '');
        foreach ($forms as $form => $left) {
            foreach (['2030-01-02 03:04:05 UTC', '2031-12-31 23:59:58 UTC'] as $time) {
                $date = (new DateTimeImmutable($time))->format($form);
                $this->assertSame("dump db-$left.sql", Dates::remove("dump db-$date.sql"), $date);
            }
        }
    }

    public function testOtherNumbersStay(): void
    {
        $command = 'sync --tenant=123456 --limit=2000 --host=10.20.30.40 --version=1.2.3';

        $this->assertSame("$command  12", Dates::remove("$command 2030-01-02 12"));
        $this->assertSame("$command  101", Dates::remove("$command 2030-01-02 101"));
    }
}
