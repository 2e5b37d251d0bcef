<?php

declare(strict_types=1);

namespace App;

/** An errand with two handlers. */
final class Nap extends Errand
{
}
