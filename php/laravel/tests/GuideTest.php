<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\PlainPhp;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Guide;

final class GuideTest extends TestCase
{
    public function testGuide(): void
    {
        $guide = new Guide($this->project = new Project(), PlainPhp::command());
        $guide->follow('laravel.md');

        $this->assertCount(3, $guide->nodes['node3']->members());
    }
}
