<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Laravel\Tests\Support\PlainPhp;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Guide;

final class GuideTest extends TestCase
{
    public function testGuide(): void
    {
        $guide = new Guide($this->project = new Project(), PlainPhp::command());
        $guide->follow('symfony.md');

        $this->assertCount(3, $guide->nodes['node3']->members());
    }
}
