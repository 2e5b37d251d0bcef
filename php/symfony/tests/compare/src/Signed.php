<?php

namespace App;

/** Its handler asks for a signature. */
final class Signed
{
}
